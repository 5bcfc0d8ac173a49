using System.Runtime.ExceptionServices;
using System.Transactions;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Routes;
using SimGraph.Hosting.Requests.Rows;
using SimGraph.Regression.Calls;
using SimGraph.Regression.Databases;
using SimGraph.Regression.Executions;
using SimGraph.Regression.Hosts;
using SimGraph.Regression.Verdicts;
using SimGraph.TestRunner.Web;

namespace SimGraph.Regression.Sessions;

// An ordinary test cannot be repeated: it may insert a unique name, or dispose its host. So it runs once, and the trials happen inside it:
//
//   1. At the first call of a request, the rows are saved.
//   2. The request runs undisturbed. If it belongs to the route and succeeds, the end of its response is held back.
//   3. The search returns to the saved rows, and executes its trials on copies of the request.
//   4. The rows of step 2 are restored, and the test continues.

/// <summary>One call of <see cref="Trials.RunAsync"/>.</summary>
internal sealed class TrialSession(string route, TrialOptions options, TestHosts hosts, DatabaseEvents events)
{
    private readonly object _lock = new();
    private readonly Dictionary<string, Database> _databases = [];
    private readonly RowGaps _gaps = new();
    private readonly TrialReport _report = new(options);
    private readonly RequestChoice _choice = new(route, options.OverlapsWith);
    private readonly RequestUndo _undo = new(events.Gate);
    private ExceptionDispatchInfo? _crash;
    private bool _hasEnded;

    public async Task<string> RunAsync(Func<Task> test)
    {
        hosts.Handler.Value = HandleAsync;
        events.Admitted += _undo.OnCall;
        try
        {
            await test();
        }
        catch (Exception exception) when (_choice.HasChosen)
        {
            // The copies have reached the test's fakes and caches too, so an assertion such as "one mail is sent" may fail now.
            _report.Notes.Add($"The rest of the test is not judged. After the trials, it has failed: {exception.Message.Split('\n')[0]}");
        }
        finally
        {
            await Task.Run(End);
        }

        _crash?.Throw();
        _report.Obstacle ??= _choice.Obstacle;
        _report.Notes.AddRange(_choice.Omissions);
        string text = _report.Conclude();
        (options.Output ?? Console.WriteLine)(text);
        return text;
    }

    private static Route RouteOf(WebRoute route) => Route.OfHttp(route.Method, route.Pattern);

    // The services of ASP.NET Core do not touch the application's rows.
    private static string? WorkerIn(IServiceProvider services) => services.GetServices<IHostedService>()
        .Select(static service => service.GetType())
        .FirstOrDefault(static type => type.Namespace?.StartsWith("Microsoft.", StringComparison.Ordinal) != true)?.Name;

    private void End()
    {
        lock (_lock)
        {
            _hasEnded = true;
            _undo.Execute();
            events.Admitted -= _undo.OnCall;
            _databases.Values.ToList().ForEach(static database => database.Dispose());
        }
    }

    private Task HandleAsync(HttpContext context, RequestDelegate application)
    {
        if (_hasEnded || context.RequestServices.GetService<IServer>() is not TestServer server)
        {
            return application(context);
        }

        RequestInterceptor? interceptor = null;
        interceptor = new(application, server.Services, server.CreateHandler, arrival => ObserveAsync(arrival, context, interceptor!));
        return interceptor.HandleAsync(context);
    }

    private async Task ObserveAsync(WebArrival arrival, HttpContext context, RequestInterceptor interceptor)
    {
        var before = new SavedState(interceptor.Parts.SaveSessions);
        var watch = new RequestWatch(call => Save(call, before, context));
        (WebRoute Route, int Status, string[] Notes) end = (default, 0, []);
        long earlierWrites = _undo.Writes;
        events.Listener.Value = watch;
        await arrival.Continue((route, status, notes) => end = (route, status, notes));
        events.Listener.Value = null;
        List<ObservedCall> calls = watch.End();
        var observed = new ObservedRequest(Number: 0, RouteOf(end.Route))
        {
            Test = TestRequest.TestName,
            Status = new PageNotes(end.Notes).MeaningOf(end.Status, () => calls.Exists(static call => call.Writes)),
            Calls = calls,
            Message = arrival.Message is var (method, url, headers, body)
                ? new RequestMessage(method, url, headers, Convert.ToBase64String(body)) { Route = RouteOf(end.Route) }
                : null,
        };
        if (_choice.IsTarget(observed.Route))
        {
            _undo.Add(watch, before, earlierWrites);
        }

        ExecutionContext? sender = TestHosts.SenderOf(context);
        var request = new TestRequest(observed, before, (message, actor) => SendCopy(message, actor, interceptor, sender));
        string? worker = WorkerIn(context.RequestServices);

        // The search blocks, and must inherit neither the context of this request nor a transaction.
        var searched = new TaskCompletionSource<Exception?>(TaskCreationOptions.RunContinuationsAsynchronously);
        new Thread(() => searched.SetResult(Search(request, watch.Obstacle, worker))) { Name = "trials" }.UnsafeStart();
        if (await searched.Task is { InnerException: TimeoutException } hang)
        {
            // The next request of the test would probably hang too.
            throw hang;
        }
    }

    // A middleware may use the database before the route is known.
    private void Save(DatabaseCall call, SavedState state, HttpContext context)
    {
        if (context.GetEndpoint() is not null && !_choice.IsTarget(RouteOf(RouteNames.Of(context))))
        {
            return;
        }

        if (!options.DisposableDatabase && !call.Dialect.IsInMemory(call.Connection))
        {
            throw new InconclusiveException(
                $"The trials change and restore the rows of {call.Dialect.NameOf(call.Connection)}, which is not in memory. If that database "
                + "exists only for tests, declare it: Trials.RunAsync(route, test, new() { DisposableDatabase = true }).");
        }

        using var outsideTransaction = new TransactionScope(TransactionScopeOption.Suppress, TransactionScopeAsyncFlowOption.Enabled);
        lock (_lock)
        {
            if (!_hasEnded && !_report.IsDecided)
            {
                events.Gate.Exclusively([call.Database], () => state.Add(call.Database, DatabaseOf(call)));
            }
        }
    }

    private Database DatabaseOf(DatabaseCall call) =>
        _databases.GetValueOrDefault(call.Database) ?? (_databases[call.Database] = Database.Open(call.Context, call.Connection, _gaps));

    /// <summary>Returns the exception that has ended the search, if any.</summary>
    private Exception? Search(TestRequest request, string? obstacle, string? worker)
    {
        lock (_lock)
        {
            try
            {
                _report.Obstacle ??= _choice.IsTarget(request.Observed.Route) ? obstacle : null;
                if (!_hasEnded && !_report.IsDecided && _choice.Add(request) is var (target, partner))
                {
                    _report.Worker ??= worker;
                    new RealSearch(target, partner, events, _gaps, _report).Execute();
                }

                return null;
            }
            catch (Exception exception)
            {
                // Any other exception is a defect of this package. It fails the test, and not the whole process.
                _crash = exception is InconclusiveException or DatabaseException ? null : ExceptionDispatchInfo.Capture(exception);
                _report.Obstacle ??= RequestWatch.ObstacleOf(exception);
                return exception;
            }
        }
    }

    // A test may keep its user or its fakes in the execution context, so a copy begins in that of the original.
    private void SendCopy(RequestMessage message, Actor actor, RequestInterceptor interceptor, ExecutionContext? sender)
    {
        ExecutionContext.Run(sender ?? ExecutionContext.Capture()!, state => _ = SendAsync(), state: null);

        // The scheduler owns this task: it waits for the response. The interceptor turns each failure into one.
        async Task SendAsync()
        {
            events.Listener.Value = actor;
            hosts.Handler.Value = (context, _) => interceptor.HandleAsync(context);
            WebMessage copy = (message.Method, message.Url, [.. message.Headers], Convert.FromBase64String(message.Body));

            // Old versions of TestServer run the handler on the thread of its client.
            actor.Response = await Task.Run(() => interceptor.Parts.Send(copy, static () => { }, CancellationToken.None));
        }
    }
}
