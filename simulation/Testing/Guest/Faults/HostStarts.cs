using System.Reflection;
using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Planning;
using SimGraph.Hosting.Requests.Routes;
using SimGraph.Hosting.Testing.Guest.Calls;
using SimGraph.Hosting.Testing.Guest.Hosts;

namespace SimGraph.Hosting.Testing.Guest.Faults;

// Many services insert their initial rows when they start, and a deployment starts several at once. The first start of a test runs as it
// is, because it may also create the schema. The rows are marked where its seeding begins, and restored after it. From that state, a
// start is a request like any other: its copies are further hosts of the same factory.
/// <summary>Treats the start of a host as a request, if the application inserts rows during it.</summary>
internal sealed class HostStarts(RequestRun run)
{
    private HostLife? _marked;
    private bool _hasTestWritten;

    public bool OnCall(ThreadCall call, object? subject)
    {
        ApplicationHost? started = run.Hosts.OfCaller;
        run.Hosts.OnCall(call, subject);
        if (call == ThreadCall.BeginHost && run.Calls.DefaultOwner == 0)
        {
            run.Calls.Host.Value!.StartOwner = run.NewOwner();
            _hasTestWritten = false;
            run.Calls.Sending += OnSending;
        }
        else if (call == ThreadCall.EndHost && started is { Life.StartOwner: not 0 and var owner })
        {
            started.Life.StartOwner = 0;
            run.Calls.Sending -= OnSending;
            End(started, owner);
        }

        return true;
    }

    private void OnSending(ObservedCall call)
    {
        if (run.Calls.Host.Value is not { StartOwner: not 0 } host)
        {
            return;
        }

        if (run.Plan.IsStart && _marked is null && run.Plan.State!.Call is { } first && CallNames.AreSame(call.Name, first))
        {
            _marked = host;
            run.Rows.Mark();
        }

        // What a fixture writes during the start would be repeated by each further host, as it never is in production.
        if (run.Plan.Target is null && call.Writes && !_hasTestWritten)
        {
            IReadOnlyList<MethodBase> stack = run.Calls.Origins.MethodsOfCaller();
            _hasTestWritten = Caller.Unsimulated(() => stack.Any(method => !run.Code.IsOfApplication(method.DeclaringType!)));
        }
    }

    private void End(ApplicationHost host, int owner)
    {
        if (host.Life == _marked)
        {
            new Thread(() => Try(host), RequestRun.StackBytes) { Name = "trials", IsBackground = true }.UnsafeStart();
            run.Session.Process.WaitUntil(static () => false, "the trials of its start");
        }

        ObservedCall[] calls = Array.FindAll(run.Calls.Calls, call => call.Owner == owner);
        if (run.Plan.Target is null && !_hasTestWritten && Caller.Unsimulated(() => Seeding.FirstWriteOf(calls)) is not null)
        {
            run.List(owner, new ObservedRequest(0, Route.Start) { Test = run.Session.Current!.Name, Status = RequestOutcome.Returned });
        }
    }

    // The thread ends with the process.
    private void Try(ApplicationHost first)
    {
        run.Calls.Owner.Value = CallWatch.Unobserved;
        RequestCopies? copies = null;
        copies = new RequestCopies(run, (_, _, enter, _) =>
            AnswerAsync(copies!.Hosts.AddPeerAsync(enter)), first.Parts?.Stopping ?? default);
        if (run.Rows.Restore())
        {
            new CopyTrials(run, copies).ExecutePlan();
        }

        run.Session.Abandon();
    }

    private static Task<WebAnswer> AnswerAsync(Task start) => start.ContinueWith(
        static ended => ended.Exception?.GetBaseException() is { } failure
            ? HandlerCall.AnswerOf(RequestOutcome.Threw, failure.GetType().Name)
            : HandlerCall.AnswerOf(RequestOutcome.Returned, HandlerCall.Nothing),
        CancellationToken.None,
        TaskContinuationOptions.ExecuteSynchronously,
        TaskScheduler.Default);
}
