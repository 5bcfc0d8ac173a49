using System.Reflection;
using SimGraph.Hosting.Contracts;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Suites.Guest.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Trials;

namespace SimGraph.Hosting.Suites.Guest.Faults;

/// <summary>Receives the HTTP requests of the tests from the adapter. It lists them, and holds each target during its trials.</summary>
internal sealed class WebRequests(ObservedProcess process, IReadOnlyList<HeldRequest> targets)
{
    private readonly ClientTimeout? _timeout = process.Session.Run.Job is BatchJob ? new(process) : null;
    private (CancellationToken Host, TimeSpan Settling) _previousItem;

    public void Watch(Assembly runner)
    {
        if (process.Hosted.Assemblies.FindDependency(new AssemblyName { Name = "Microsoft.AspNetCore.TestHost" }) is null)
        {
            return;
        }

        var watch = Caller.Unsimulated(() => runner.GetType("SimGraph.TestRunner.Web.WebHosts", throwOnError: true)!.GetMethod("Watch")!
            .CreateDelegate<Action<WebReports>>());
        process.Rows.SaveSessions = process.Hosts.SaveSessions;
        watch(new WebReports(HandleAsync, targets is [] ? AddRoute : null, process.Hosts.OnPipeline, new StubCalls(process.Calls).Begin));
    }

    // The driver keeps the listed requests of all tests in memory. RequestTargets reports the gap if it needs an omitted body.
    private static ObservedRequest WithMessage(ObservedRequest request, WebMessage? arrived)
    {
        if (arrived is not { } message)
        {
            return request with { Gaps = [RequestGaps.Stream] };
        }

        bool omitsBody = message.Body.Length > CheckLimits.PartnerBodyBytes.Max;
        string body = omitsBody ? string.Empty : Convert.ToBase64String(message.Body);
        return request with
        {
            Message = new RequestMessage(message.Method, message.Url, message.Headers, body) { Route = request.Route },
            OmitsBody = omitsBody,
        };
    }

    private static Route RouteOf(WebRoute route) => Route.OfHttp(route.Method, route.Pattern);

    private void AddRoute(WebHandler handler) => process.Requests.AddRoute(
        RouteOf(handler.Route), Caller.Unsimulated(() => handler.Classes.Any(process.Hosted.OwnCode.Contains)));

    private Task HandleAsync(WebArrival arrival)
    {
        int owner = process.Calls.Owner.Value = process.Requests.NewOwner();
        process.Calls.Host.Value = process.Hosts.Find(arrival.HostStopping)?.Life;
        if (process.Requests.IsHolding || !process.Session.IsInTest)
        {
            return arrival.Continue(static _ => { });
        }

        if (process.Requests.NextToHold is { } searched)
        {
            return arrival.Message is null ? Task.CompletedTask : HoldAsync(() => ScreenForSearch(searched, arrival));
        }

        ObservedRequest request = process.Requests.Begin(Route.None, isDirect: false);
        if (targets.FirstOrDefault(target => target.Is(request)) is { } held && arrival.Message is not null)
        {
            return _timeout is null ? HoldAsync(() => Finish(held, arrival)) : HoldInBatchAsync(held, arrival);
        }

        return arrival.Continue(completion =>
        {
            (WebRoute route, int status, string[] notes) = completion;
            int meaning = notes is [] ? status : Caller.Unsimulated(() => new PageNotes(notes).MeaningOf(status, HasWritten));
            request = request with { Route = RouteOf(route), Status = meaning, Notes = notes };
            process.Requests.List(owner, WithMessage(request, arrival.Message));
        });

        bool HasWritten() => process.Calls.Calls.Any(call => call.Owner == owner && call.Writes);
    }

    /// <summary>Executes trials on a thread without an execution context, so the copies inherit nothing from the original.</summary>
    /// <param name="execute">Returns how the test continues; null to end the process.</param>
    private Task HoldAsync(Func<Func<Task>?> execute)
    {
        process.Requests.IsHolding = true;

        // A test with a time limit ends during the trials, and its shared fixtures must outlive them.
        process.Session.Ended += _ => process.Hosted.WaitUntil(() => !process.Requests.IsHolding, "the trials of its request");
        var relayed = new TaskCompletionSource<Task>();
        new Thread(Try, ObservedProcess.StackBytes) { Name = "trials", IsBackground = true }.UnsafeStart();
        return relayed.Task.Unwrap();

        void Try()
        {
            process.Calls.Owner.Value = CallWatch.Unobserved;

            // The sender of an .http file has saved the rows for itself. The trials save them anew.
            process.Rows.Close();
            if (execute() is { } continuation)
            {
                (process.Requests.IsHolding, process.Calls.DefaultOwner) = (false, 0);
                process.Rows.Close();
                relayed.SetResult(continuation());
            }
            else
            {
                process.Session.Abandon();
            }
        }
    }

    // The test continues with the response of a single trial if that looks as it expects.
    private Func<Task>? Finish(HeldRequest held, WebArrival arrival)
    {
        RequestCopies copies = CopiesOf(held, arrival);
        held.Execute(copies);
        bool isPlain = held.Confirmation is { Waits: false, Trial: { FurtherRequest: FurtherRequest.None, State: null, Partner: null } };
        bool hasSucceeded = held.Result is { Second: null, Trial.StartsHost: false, First: { OtherStatus: null, HasHostStopped: false } }
            && Statuses.IsSuccess(held.Result.First.Status);
        bool isAwaited = !arrival.ClientLeft.IsCancellationRequested && process.Session is { IsInTest: true, Engine: null };
        held.HasTestContinued = isPlain && hasSucceeded && isAwaited;
        return held.HasTestContinued ? copies.LatestAnswer?.Relay : null;
    }

    // The trials of a batch restore the rows, so the original request can follow it.
    private async Task HoldInBatchAsync(HeldRequest held, WebArrival arrival)
    {
        _timeout!.Cancel();
        await HoldAsync(() => ScreenInBatch(held, arrival)).ConfigureAwait(false);
        await arrival.Continue(static _ => { }).ConfigureAwait(false);
    }

    private Func<Task>? ScreenInBatch(HeldRequest held, WebArrival arrival)
    {
        ScreenOnSharedHost(held, arrival);
        bool continues = !held.Screening!.IsDamaged && targets.Any(static target => target.Screening is null);
        return continues ? static () => Task.CompletedTask : null;
    }

    // The search needs no response, and decides itself whether it continues.
    private Func<Task> ScreenForSearch(HeldRequest held, WebArrival arrival)
    {
        ScreenOnSharedHost(held, arrival);
        return static () => Task.CompletedTask;
    }

    private void ScreenOnSharedHost(HeldRequest held, WebArrival arrival)
    {
        // How long the background work of a host needs is measured only for its first request.
        held.Background.Settling = _previousItem.Host == arrival.HostStopping ? _previousItem.Settling : TimeSpan.Zero;
        process.Fakes.Forget();
        process.Calls.ForgetGaps();
        process.Rows.RenewBudget();
        held.Execute(CopiesOf(held, arrival));
        held.Gaps.Freeze();
        _previousItem = (arrival.HostStopping, held.Background.Settling);
    }

    private RequestCopies CopiesOf(HeldRequest held, WebArrival arrival)
    {
        WebMessage original = arrival.Message!;
        return new RequestCopies(process, held, SendAsync, arrival.HostStopping)
        {
            Original = new RequestMessage(original.Method, original.Url, original.Headers, Convert.ToBase64String(original.Body)),
        };

        Task<WebAnswer> SendAsync(WebHostParts? host, RequestMessage? partner, Action enter, CancellationToken cancellation) =>
            (host?.Send ?? arrival.Send)(partner is null ? original : MessageOf(partner), enter, cancellation);
    }

    private static WebMessage MessageOf(RequestMessage message) =>
        new(message.Method, message.Url, [.. message.Headers], Convert.FromBase64String(message.Body));
}
