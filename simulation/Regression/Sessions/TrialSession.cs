using System.Runtime.ExceptionServices;
using System.Transactions;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using SimGraph.Hosting.Contracts;
using SimGraph.Regression.Calls;
using SimGraph.Regression.Databases;
using SimGraph.Regression.Executions;
using SimGraph.Regression.Hosts;
using SimGraph.Regression.Ownership;
using SimGraph.Regression.Verdicts;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Rows;
using SimGraph.TestRunner.Web;

namespace SimGraph.Regression.Sessions;

// An ordinary test cannot be repeated: it may insert a unique name, or dispose its host. So it runs once, and the trials happen inside it:
//
//   1. A middleware forwards a request to the application. At its first database call, the rows are saved, and others begin to wait.
//   2. The request runs to its end undisturbed, but the test does not get the response yet.
//   3. If it belongs to the route and has succeeded, the search undoes its changes, and executes its trials on copies.
//   4. The rows of step 2 are restored, and the test gets its response.
//
// A route is inconclusive if it uses two host names with the same port and database name, because those may be one database or two.

/// <summary>One call of <see cref="Trials.RunAsync"/>.</summary>
internal sealed class TrialSession(string route, TrialOptions options, TestHosts hosts, DatabaseEvents events)
{
    private static readonly TimeSpan TurnTimeout = TimeSpan.FromSeconds(30);

    private readonly object _lock = new();
    private readonly Dictionary<string, Database> _databases = [];
    private readonly RowGaps _gaps = new();
    private readonly TrialReport _report = new(options);
    private readonly RequestChoice _choice = new(route, options.OverlapsWith);
    private readonly RequestUndo _undo = new(events.Gate);
    private readonly RequestJournal _journal = new();
    private ExceptionDispatchInfo? _crash;
    private Task _latestRequest = Task.CompletedTask;
    private bool _hasEnded;

    public async Task<string> RunAsync(Func<Task> test)
    {
        hosts.Handler.Value = HandleAsync;
        try
        {
            await test();
        }
        catch (Exception exception) when (_choice.HasChosen)
        {
            // The copies have reached the test's fakes and caches too, so an assertion such as "one mail is sent" may fail now.
            string cause = exception.Message.Split('\n')[0];
            if (cause != _report.Obstacle)
            {
                _report.Notes.Add("Not checked: The test has failed after the trials, so any later requests were neither sent nor tried. "
                    + $"The copies may have caused its failure: {cause}");
            }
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

    // The services of ASP.NET Core do not touch the application's rows, and ours only create its tables.
    private static string? WorkerIn(IServiceProvider services) => services.GetServices<IHostedService>()
        .Select(static service => service.GetType())
        .Where(static type => type.Assembly != typeof(TrialSession).Assembly)
        .FirstOrDefault(static type => type.Namespace?.StartsWith("Microsoft.", StringComparison.Ordinal) != true)?.Name;

    private void End()
    {
        lock (_lock)
        {
            _hasEnded = true;
            _undo.Execute();
            _databases.Values.ToList().ForEach(static database => database.Dispose());
            _databases.Clear();
        }
    }

    private Task HandleAsync(HttpContext context, RequestDelegate application)
    {
        if (_hasEnded || context.RequestServices.GetService<IServer>() is not TestServer server)
        {
            return application(context);
        }

        RequestInterceptor? interceptor = null;
        interceptor = new(application, server.Services, server.CreateHandler, arrival =>
            arrival.Message is not null && _choice.MayChoose(context.Request.Method)
                ? ForwardInTurnAsync(arrival, new RequestForwarder(context, interceptor!, hosts, events))
                : arrival.Continue(end => _choice.List(new(Number: 0, RequestForwarder.RouteOf(context)) { Status = end.Status })));
        return interceptor.HandleAsync(context);
    }

    // A parallel request of the test might keep a lock in memory while the search holds its calls. So the requests take turns. The timeout
    // serves a test in which one request waits for another.
    private async Task ForwardInTurnAsync(WebArrival arrival, RequestForwarder forwarder)
    {
        var turn = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Task previous = Interlocked.Exchange(ref _latestRequest, turn.Task);
        await previous.WaitAsync(TurnTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        WebAnswer response;
        try
        {
            response = await ForwardAndSearchAsync(arrival, forwarder);
        }
        finally
        {
            turn.SetResult();
        }

        await response.Relay();
    }

    private async Task<WebAnswer> ForwardAndSearchAsync(WebArrival arrival, RequestForwarder forwarder)
    {
        WebMessage message = arrival.Message!;
        string? worker = WorkerIn((IServiceProvider)forwarder.Host.Services);
        var before = new SavedState(forwarder.Host.SaveSessions);
        using var effects = new SideEffects((IServiceProvider)forwarder.Host.Services, options, hosts, events);
        using var watch = new RequestWatch(before, (call, owner) => Save(call, owner, before, forwarder.Route));
        Task<WebAnswer> sending = forwarder.SendAsync(watch, () => arrival.Send(message, static () => { }, arrival.ClientLeft));
        await ((Task)sending).WaitAsync(TurnTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!sending.IsCompleted)
        {
            // The request may be waiting for a worker.
            watch.Dispose();
        }

        WebAnswer response = await sending;
        List<ObservedCall> calls = watch.End();
        if (forwarder.Route is not { } reached)
        {
            return response;
        }

        var observed = new ObservedRequest(Number: 0, reached)
        {
            Test = TestRequest.TestName,
            Status = new PageNotes(response.Notes).MeaningOf(response.Status, () => calls.Exists(static call => call.Writes)),
            Calls = calls,
            Message = new(message.Method, message.Url, message.Headers, Convert.ToBase64String(message.Body)) { Route = reached },
        };

        // The search blocks, and must inherit neither the context of this request nor a transaction.
        var searched = new TaskCompletionSource<Exception?>(TaskCreationOptions.RunContinuationsAsynchronously);
        var request = new TestRequest(observed, before, forwarder);
        new Thread(() => searched.SetResult(Search(request, watch, effects, worker))) { Name = "trials" }.UnsafeStart();

        // If a copy hangs, the next request of the test would probably hang too. So the test ends here.
        return await searched.Task is { InnerException: TimeoutException } hang ? throw hang : response;
    }

    private IDisposable? Save(DatabaseCall call, CallListener owner, SavedState state, Route? reached)
    {
        // A middleware may use the database before the route is known.
        if (reached is { } known && !_choice.MayRepeat(known) && !_choice.AwaitsPartner)
        {
            return null;
        }

        if (!options.DisposableDatabase && !call.Dialect.IsInMemory(call.Connection))
        {
            throw new InconclusiveException(
                $"The trials change and restore the rows of {call.Dialect.NameOf(call.Connection)}, which is not in memory. If that "
                + "database exists only for tests, declare it: Trials.RunAsync(route, test, new() { DisposableDatabase = true }).");
        }

        using var outsideTransaction = new TransactionScope(TransactionScopeOption.Suppress, TransactionScopeAsyncFlowOption.Enabled);
        lock (_lock)
        {
            // Saving one database twice would double its changes, and saving only one of two would leave the other changed.
            if (_databases.GetValueOrDefault(call.Database) is { Address: var other } && other != call.Address)
            {
                throw new InconclusiveException($"The test uses {other} and {call.Address}, which may or may not be one database. "
                    + "Use one connection string for both, or give the databases different names.");
            }

            return _hasEnded ? null : SaveExclusively(call, owner, state);
        }
    }

    private IDisposable SaveExclusively(DatabaseCall call, CallListener owner, SavedState state)
    {
        IDisposable closure = events.Gate.Close([call.Database], owner);
        try
        {
            state.Add(call.Database, DatabaseOf(call));
            return closure;
        }
        catch
        {
            closure.Dispose();
            throw;
        }
    }

    private Database DatabaseOf(DatabaseCall call) =>
        _databases.GetValueOrDefault(call.Database) ?? (_databases[call.Database] = Database.Open(call.Context, call.Connection, _gaps));

    private TestRequest Settle(TestRequest request, RequestWatch watch, SideEffects effects)
    {
        bool isTarget = _choice.IsTarget(request.Observed.Route);
        bool mayRepeat = _choice.MayRepeat(request.Observed.Route);
        SavedState? after = watch.Settle(mayRepeat ? effects : null);
        _report.Obstacle ??= mayRepeat ? watch.Obstacle : null;
        if (isTarget)
        {
            _undo.Add(request.Before, after);
        }

        bool hasChanges = isTarget && after is not null && request.Before.ReadChanges() is not [];

        // Only a search with a partner goes back beyond its own request.
        int position = _journal.Add(after?.DifferencesFrom(request.Before) ?? [], keepsEarlier: _choice.AwaitsPartner);
        return request with { Position = position, HasChanges = hasChanges };
    }

    /// <summary>Returns the exception that has ended the search, if any.</summary>
    private Exception? Search(TestRequest request, RequestWatch watch, SideEffects effects, string? worker)
    {
        lock (_lock)
        {
            try
            {
                using IDisposable closed = events.Gate.Close(request.Before.Databases);
                if (!_hasEnded && Settle(request, watch, effects) is var settled && !_report.IsDecided
                    && _choice.Add(settled) is var (target, partner))
                {
                    _report.Worker ??= worker;
                    new RealSearch(target, partner, events, _gaps, _report).Execute(_journal, effects, options.Wait);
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
            finally
            {
                _databases.Values.ToList().ForEach(static database => database.Disconnect());
            }
        }
    }
}
