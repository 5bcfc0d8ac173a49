namespace SimGraph.Simulation.Kernel.Tasks;

/// <summary>
/// The instances of <c>BackgroundService</c> that a process has started. Their <c>StopAsync</c> suppresses the exception of
/// <c>ExecuteAsync</c>, which then counts as observed, although it would end a real host.
/// </summary>
internal sealed class BackgroundServices(Incarnation process)
{
    private const string BaseClass = "Microsoft.Extensions.Hosting.BackgroundService";

    private readonly List<(string Name, Func<Task?> Execution)> _started = [];

    /// <summary>Whether a failed service ends the host, which no fault excuses. Otherwise the host's own exceptions are judged.</summary>
    public bool EndHost { get; set; } = true;

    /// <summary>Notes the service, if the task is the one with which <c>StartAsync</c> calls <c>ExecuteAsync</c>.</summary>
    public void NoteStart(Task task)
    {
        if (TaskInternals.DelegateOf(task) is { Target: { } service, Method.DeclaringType: { FullName: BaseClass } type })
        {
            _started.Add((service.GetType().Name, type.GetProperty("ExecuteTask")!.GetMethod!.CreateDelegate<Func<Task?>>(service)));
        }
    }

    /// <summary>Fails the run if a service has failed.</summary>
    public void Check()
    {
        foreach ((string name, Func<Task?> execution) in _started)
        {
            if (EndHost && execution()?.Exception?.InnerException is { } failure and not OperationCanceledException)
            {
                process.World.ReportCaught(process.Machine, $"{name}.ExecuteAsync", failure);
            }
        }
    }
}
