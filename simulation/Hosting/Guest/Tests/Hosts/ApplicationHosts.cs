using System.Diagnostics;
using System.Reflection;
using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Tests.Suites.Stops;
using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting.Guest.Tests.Hosts;

/// <summary>Knows the host of all work, and keeps the code of an ended host from running.</summary>
/// <param name="calls">The calls of the process.</param>
/// <param name="isOfApplication">Is called unsimulated.</param>
internal sealed class ApplicationHosts(CallWatch calls, Func<Type, bool> isOfApplication)
{
    // The default of HostOptions.ShutdownTimeout.
    private static readonly TimeSpan DrainLimit = TimeSpan.FromSeconds(30);

    // Work that the stop has cancelled has unwound by then.
    private static readonly TimeSpan Unwinding = TimeSpan.FromMilliseconds(100);

    private readonly List<ApplicationHost> _hosts = [];

    private ApplicationHost? OfCaller => _hosts.FindLast(host => host.Life == calls.Host.Value);

    private TimeSpan Now => calls.Process.Machine.World.Now;

    public void Watch() => calls.Process.Observer!.StartingApplication = thread => OfCaller?.Main ??= thread;

    public ApplicationHost? Find(CancellationToken stopping) => _hosts.FindLast(host => host.Parts?.Stopping == stopping);

    public ApplicationHost Add(bool isReplica = false)
    {
        _hosts.RemoveAll(static host => host is { Parts.Stopping.IsCancellationRequested: true, Draining: null, Life.Ended: null });
        _hosts.Add(new ApplicationHost(new HostLife { IsReplica = isReplica }));
        return _hosts[^1];
    }

    public void OnPipeline(WebHostParts parts) => (OfCaller ?? Add()).Parts = parts;

    public bool OnCall(ThreadCall call, object? subject)
    {
        switch (call)
        {
            case ThreadCall.BeginHost:
                ApplicationHost host = OfCaller is { Factory: null, Parts: null } announced ? announced : Add();
                (host.Factory, calls.Host.Value) = (subject, host.Life);
                break;
            case ThreadCall.EndHost:
                calls.Host.Value = null;
                break;

            // Unlike Kestrel, TestServer does not wait for its requests.
            case ThreadCall.StopServer when OfCaller?.Draining is { IsCompleted: false } request:
                Caller.Threads.Suspend(DrainLimit, () => request.IsCompleted);
                break;
        }

        return true;
    }

    /// <summary>From now on, its work halts when it reaches the user's code, a failed await or a call.</summary>
    public void End(ApplicationHost host)
    {
        host.Life.Ended ??= Now;
        calls.Process.Observer!.Gate = Halt;
    }

    // Libraries share threads and locks between hosts, so their own code may continue.
    private void Halt(ThreadCall call)
    {
        if (call is not (ThreadCall.Switch or ThreadCall.CleanUp or ThreadCall.ChangeState or ThreadCall.CallBack or ThreadCall.Rethrow)
            || calls.Host.Value is not { Ended: { } end } life)
        {
            return;
        }

        if (Now - end > Unwinding)
        {
            OfCaller!.Survivor ??= Caller.Unsimulated(FindOutermostClass);
        }

        life.Continue();
    }

    // A library may call back into the application from a timer of its own, as a logger does.
    private string? FindOutermostClass()
    {
        IEnumerable<MethodBase?> stack = new StackTrace().GetFrames().Select(static frame => frame.GetMethod());
        Type? outermost = stack.Select(static method => method?.DeclaringType).OfType<Type>()
            .TakeWhile(static type => type != typeof(ExecutionContext))
            .LastOrDefault(static type => !type.Module.ScopeName.StartsWith("System.", StringComparison.Ordinal));
        return outermost is not null && isOfApplication(outermost) ? StartedWork.NameOf(StartedWork.ClassOf(outermost)) : null;
    }
}
