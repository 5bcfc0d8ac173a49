using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Processes;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;

namespace SimGraph.Hosting.Services;

/// <summary>Carries out a <see cref="ServicePlan"/>: restarts services as systemd does, and runs the scripts, jobs and faults.</summary>
internal sealed class Supervisor(ServicePlan plan, World world, IPlatform harness, ServiceMachines machines, SystemCallFaults calls)
{
    private const int FailuresMax = 3;
    private static readonly TimeSpan Delay = TimeSpan.FromSeconds(2);

    // The client checks the recovery when it is stopped, and has shorter timeouts of its own.
    private static readonly TimeSpan ClientStopTimeout = TimeSpan.FromMinutes(30);

    // The number of failures that each machine has had since the faults ended.
    private readonly Dictionary<string, int> _failures = new(StringComparer.Ordinal);
    private readonly HashSet<string> _failed = new(StringComparer.Ordinal);
    private readonly ScriptPlayer _script = new(world, harness.Clock, machines, calls);
    private readonly NetworkFaultOptions _networkFaults = world.Network.FaultOptions;
    private bool _haveFaultsBegun;
    private bool _isHealed;

    /// <summary>Must be called before the services start.</summary>
    public Task SetUpAsync()
    {
        if (plan.Setup.Count + plan.Incident.Count > 0)
        {
            world.Network.FaultOptions = NetworkFaultOptions.None;
        }

        return _script.PlayAsync(plan.Setup);
    }

    /// <summary>Returns when the incident, the faults, the jobs and <paramref name="client"/> have ended.</summary>
    public async Task RunAsync(List<Machine> services, Machine client)
    {
        await _script.PlayAsync(plan.Incident);
        _haveFaultsBegun = true;
        world.Network.FaultOptions = _networkFaults;
        await using var scope = new TaskScope(harness.Tasks, "supervisor");
        services.ForEach(machine => scope.Run(machine.Name, token => KeepRunningAsync(machine, token)));
        var player = new ServiceFaultPlayer(world, harness.Clock, services, machines, calls);
        Task jobs = RunJobsAsync();
        Task[] faults = [.. plan.Faults.Select(fault => player.PlayAsync(fault, CancellationToken.None))];
        await harness.Clock.DelayAsync(plan.FaultTime, CancellationToken.None);
        await Task.WhenAll(faults);
        world.HealAll();
        _isHealed = true;
        await jobs;
        await client.StopAsync(ClientStopTimeout);

        // A service that cannot start must not go unnoticed because the client has ended.
        while (services.Exists(static machine => !machine.IsOn))
        {
            await harness.Clock.DelayAsync(Delay, CancellationToken.None);
        }
    }

    /// <summary>Whether a program may exit with this nonzero code.</summary>
    public bool Tolerates(Machine machine, int code)
    {
        if (!_haveFaultsBegun)
        {
            return code == plan.FailureCode && _script.AcceptRefusal(machine);
        }

        _failed.Add(machine.Name);
        int failures = _failures[machine.Name] = _isHealed ? _failures.GetValueOrDefault(machine.Name) + 1 : 0;
        return code == plan.FailureCode && failures <= FailuresMax;
    }

    private async Task KeepRunningAsync(Machine machine, CancellationToken cancellationToken)
    {
        while (true)
        {
            await harness.Clock.DelayAsync(Delay, cancellationToken);
            if (!machine.IsOn)
            {
                machine.Restart();
            }
        }
    }

    private async Task RunJobsAsync()
    {
        foreach (OperatorJob job in plan.Jobs)
        {
            HostedCommand command = HostedCommandText.Parse(job.Command);
            _failures.Remove(command.Machine);
            bool hasFailed;
            do
            {
                await harness.Clock.DelayAsync(Delay, CancellationToken.None);
                await machines.Start(command).Exited;
                hasFailed = _failed.Remove(command.Machine);
                world.Count(hasFailed ? "jobs.failed" : "jobs.succeeded");
            }
            while (hasFailed && job.MustSucceed);
        }
    }
}
