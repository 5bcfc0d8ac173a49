using System.Reflection;

namespace SimGraph.Simulation.Kernel.Tasks;

/// <summary>
/// The instances of <c>BackgroundService</c> that a process has started. Their <c>StopAsync</c> suppresses the exception of
/// <c>ExecuteAsync</c>, which then counts as observed, although it would end a real host.
/// </summary>
internal sealed class BackgroundServices(Incarnation process)
{
    private const string BaseClass = "Microsoft.Extensions.Hosting.BackgroundService";

    private readonly List<Started> _started = [];

    /// <summary>Whether a failed service ends the host, which no fault excuses. Otherwise the host's own exceptions are judged.</summary>
    public bool EndHost { get; set; } = true;

    /// <summary>The <c>ApplicationStopping</c> of each host, while the process lives.</summary>
    public List<CancellationToken> HostStops { get; } = [];

    public bool IsHostStopping => HostStops.Exists(static stop => stop.IsCancellationRequested);

    /// <summary>Whether a service has ended by a cancellation, although neither it nor a host was told to stop.</summary>
    public bool HasOwnCancellation => _started.Exists(static service => service.Execution() is { IsCanceled: true } && !service.IsStopped)
        && !IsHostStopping;

    /// <summary>Returns the service, if the work is the task with which <c>StartAsync</c> calls <c>ExecuteAsync</c>.</summary>
    public static Started? StartedBy(object work) => work is not Task { Status: TaskStatus.WaitingToRun } task ? null
        : TaskInternals.DelegateOf(task) switch
        {
            { Target: { } service, Method.DeclaringType: { FullName: BaseClass } type } => new(service, type),

            // Since version 11, the lambda has a closure.
            { Target: { } closure, Method.DeclaringType.DeclaringType: { FullName: BaseClass } type }
                when RuntimeMembers.Read(closure, "<>4__this") is { } service => new(service, type),
            _ => null,
        };

    public void NoteStart(Task task)
    {
        if (StartedBy(task) is { } service)
        {
            _started.Add(service);
        }
    }

    /// <summary>Returns the service that a method is the loop of, if that has returned although nothing has told it to stop.</summary>
    public Started? FindEnded(MethodBase method) => IsHostStopping || process.StopRequest.IsCancellationRequested ? null
        : _started.Find(service => service.Execution() is { IsCompletedSuccessfully: true } && !service.IsStopped
            && service.Runs(method) && UsedMembers.HasOpenLoop(method));

    /// <summary>Fails the run if a service has failed.</summary>
    public void Check()
    {
        foreach (Started service in _started)
        {
            if (EndHost && service.Failure is { } failure && !process.IsExcused(failure))
            {
                process.World.ReportCaught(process, service.Name, failure);
            }
        }
    }

    internal sealed class Started(object service, Type baseClass)
    {
        public Func<Task?> Execution { get; } = baseClass.GetProperty("ExecuteTask")!.GetMethod!.CreateDelegate<Func<Task?>>(service);

        public string Name => $"{service.GetType().Name}.ExecuteAsync";

        public Exception? Failure => Execution()?.Exception?.InnerException is { } failure and not OperationCanceledException
            ? failure : null;

        public bool IsStopped => RuntimeMembers.FindField(baseClass, "_stoppingCts")?.GetValue(service)
            is not CancellationTokenSource { IsCancellationRequested: false };

        public bool Runs(MethodBase method) => method.DeclaringType is { } type
            && (type.DeclaringType?.IsInstanceOfType(service) is true || type.IsInstanceOfType(service))
            && CallSites.NameOf(method).EndsWith(".ExecuteAsync", StringComparison.Ordinal);
    }
}
