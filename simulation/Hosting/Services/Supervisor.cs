using SimGraph.Hosting.Processes;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Services;

/// <summary>Carries out a <see cref="ServicePlan"/>: restarts services as systemd does, and runs the jobs and faults.</summary>
internal sealed class Supervisor(ServicePlan plan, World world, IPlatform harness, Func<Machine, HostedCommand, Incarnation> boot)
{
    private const int FailuresMax = 3;
    private static readonly TimeSpan Delay = TimeSpan.FromSeconds(2);

    // The number of failures that each machine has had since the faults ended.
    private readonly Dictionary<string, int> _failures = new(StringComparer.Ordinal);
    private readonly HashSet<string> _failed = new(StringComparer.Ordinal);
    private bool _isHealed;

    /// <summary>Returns when the faults, the jobs and <paramref name="client"/> have ended.</summary>
    public async Task RunAsync(List<Machine> services, IReadOnlyList<HostedCommand> commands, Task client)
    {
        await using var scope = new TaskScope(harness.Tasks, "supervisor");
        services.ForEach(machine => scope.Run(machine.Name, token => KeepRunningAsync(machine, token)));
        var player = new ServiceFaultPlayer(world, harness.Clock, services, (machine, service) => boot(machine, commands[service]));
        Task jobs = RunJobsAsync();
        Task[] faults = [.. plan.Faults.Select(fault => player.PlayAsync(fault, CancellationToken.None))];
        await harness.Clock.DelayAsync(plan.FaultTime, CancellationToken.None);
        await Task.WhenAll(faults);
        world.HealAll();
        _isHealed = true;
        await Task.WhenAll(jobs, client);

        // A service that cannot start must not go unnoticed because the client has ended.
        while (services.Exists(static machine => !machine.IsOn))
        {
            await harness.Clock.DelayAsync(Delay, CancellationToken.None);
        }
    }

    /// <summary>Whether a program may end with this code, which is not 0.</summary>
    public bool Tolerates(Machine machine, int code)
    {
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
            Machine machine = world.Machines.FirstOrDefault(known => known.Name == command.Machine)
                ?? world.AddMachine(command.Machine, new MachineOptions());
            _failures.Remove(machine.Name);
            bool hasFailed;
            do
            {
                await harness.Clock.DelayAsync(Delay, CancellationToken.None);
                await boot(machine, command).Exited;
                hasFailed = _failed.Remove(machine.Name);
                world.Count(hasFailed ? "jobs.failed" : "jobs.succeeded");
            }
            while (hasFailed && job.MustSucceed);
        }
    }
}
