using System.Reflection;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Requests.Coverage;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Routes;
using SimGraph.Hosting.Requests.Trials;
using SimGraph.Hosting.Testing.Guest.Calls;

namespace SimGraph.Hosting.Testing.Guest.Faults;

/// <summary>Receives the HTTP requests of the tests from the adapter. It lists them, and holds the target during its trials.</summary>
internal sealed class WebRequests(RequestRun run)
{
    public void Watch(Assembly runner)
    {
        if (run.Session.Process.Assemblies.FindDependency(new AssemblyName { Name = "Microsoft.AspNetCore.TestHost" }) is null)
        {
            return;
        }

        var watch = Caller.Unsimulated(() => runner.GetType("SimGraph.TestRunner.Web.WebHosts", throwOnError: true)!.GetMethod("Watch")!
            .CreateDelegate<Action<Func<WebArrival, Task>, Action<WebRoute>?, Action<WebHostParts>, Func<string, byte[]?, StubCall>>>());
        run.Rows.SaveSessions = run.Hosts.SaveSessions;
        watch(HandleAsync, run.Plan.Target is null ? AddRoute : null, run.Hosts.OnPipeline, new StubCalls(run.Calls).Begin);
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

    private void AddRoute(WebRoute route) => run.Routes.Add(RouteOf(route));

    private Task HandleAsync(WebArrival arrival)
    {
        int owner = run.Calls.Owner.Value = run.NewOwner();
        run.Calls.Host.Value = run.Hosts.Find(arrival.HostStopping)?.Life;
        if (run.IsHolding || !run.Session.IsInTest)
        {
            return arrival.Continue(static (_, _, _) => { });
        }

        ObservedRequest request = run.Begin(Route.None, isDirect: false);
        if (run.IsTarget(request) && arrival.Message is not null)
        {
            return HoldAsync(arrival);
        }

        return arrival.Continue((route, status, notes) =>
        {
            int meaning = notes is [] ? status : Caller.Unsimulated(() => new PageNotes(notes).MeaningOf(status, HasWritten));
            run.List(owner, WithMessage(request with { Route = RouteOf(route), Status = meaning, Notes = notes }, arrival.Message));
        });

        bool HasWritten() => run.Calls.Calls.Any(call => call.Owner == owner && call.Writes);
    }

    // The thread ends with its trials or with the process. It has no execution context, so the copies inherit nothing from the original.
    private Task HoldAsync(WebArrival arrival)
    {
        run.IsHolding = true;

        // A test with a time limit ends during the trials, and its shared fixtures must outlive them.
        run.Session.Ended += _ => run.Session.Process.WaitUntil(() => !run.IsHolding, "the trials of its request");
        var relayed = new TaskCompletionSource<Task>();
        new Thread(Try, RequestRun.StackBytes) { Name = "trials", IsBackground = true }.UnsafeStart();
        return relayed.Task.Unwrap();

        void Try()
        {
            run.Calls.Owner.Value = CallWatch.Unobserved;

            // The sender of an .http file has had a mark of its own.
            run.Rows.Close();
            if (ExecutePlan(arrival) is { } answer)
            {
                (run.IsHolding, run.HasTestContinued, run.Calls.DefaultOwner) = (false, true, 0);
                run.Rows.Close();
                relayed.SetResult(answer.Relay());
            }
            else
            {
                run.Session.Abandon();
            }
        }
    }

    /// <summary>Returns the answer with which the test continues, if any.</summary>
    private WebAnswer? ExecutePlan(WebArrival arrival)
    {
        WebMessage original = arrival.Message!.Value;
        var copies = new RequestCopies(run, SendAsync, arrival.HostStopping)
        {
            Original = new RequestMessage(original.Method, original.Url, original.Headers, Convert.ToBase64String(original.Body)),
        };
        TrialResult? result = new CopyTrials(run, copies).ExecutePlan();
        bool isAsTestExpects = run.Plan is { Waits: false, Trial: { FurtherRequest: FurtherRequest.None, State: null, Partner: null } }
            && result is { Second: null, Trial.StartsHost: false, First: { OtherStatus: null, HasHostStopped: false } }
            && Statuses.IsSuccess(result.First.Status) && !arrival.ClientLeft.IsCancellationRequested
                && run.Session is { IsInTest: true, Engine: null };
        return isAsTestExpects ? copies.LatestAnswer : null;

        Task<WebAnswer> SendAsync(WebHostParts? host, RequestMessage? partner, Action enter, CancellationToken cancellation) =>
            (host?.Send ?? arrival.Send)(partner is null ? original : MessageOf(partner), enter, cancellation);
    }

    private static WebMessage MessageOf(RequestMessage message) =>
        (message.Method, message.Url, [.. message.Headers], Convert.FromBase64String(message.Body));
}
