using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Processes;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Services;

/// <summary>Executes <see cref="ScriptStep"/>s in order.</summary>
internal sealed class ScriptPlayer(World world, TimeProvider clock, ServiceMachines machines, SystemCallFaults faults)
{
    private string? _mustRefuse;

    public async Task PlayAsync(IEnumerable<ScriptStep> steps)
    {
        foreach (ScriptStep step in steps)
        {
            await PlayAsync(step);
        }
    }

    /// <summary>Notes that a program has exited with the failure code. Returns whether the script expects that.</summary>
    public bool AcceptRefusal(Machine machine)
    {
        bool isExpected = machine.Name == _mustRefuse;
        _mustRefuse = null;
        return isExpected;
    }

    private async Task PlayAsync(ScriptStep step)
    {
        switch (step.Kind)
        {
            case ScriptStepKind.Wait:
                await clock.DelayAsync(step.Time, CancellationToken.None);
                break;
            case ScriptStepKind.Start:
                machines.Start(HostedCommandText.Parse(step.Target));
                break;
            case ScriptStepKind.Run:
                await machines.Start(HostedCommandText.Parse(step.Target)).Exited;
                break;
            case ScriptStepKind.ExpectRefusal:
                await ExpectRefusalAsync(step);
                break;
            case ScriptStepKind.Stop:
                await machines.Get(step.Target).StopAsync(step.Time);
                break;
            case ScriptStepKind.Wipe:
                world.CountFault("wipe");
                machines.Get(step.Target).PowerLoss();
                machines.Get(step.Target).Wipe();
                break;
            case ScriptStepKind.CutOff:
                world.Network.CutAll(machines.Get(step.Target));
                break;
            case ScriptStepKind.Inject:
                faults.Inject(machines.Get(step.Target), step.Fault);
                break;
            case ScriptStepKind.Heal:
                world.Network.Reconnect(machines.Get(step.Target));
                faults.Heal(machines.Get(step.Target));
                machines.Get(step.Target).Resume();
                break;
            case ScriptStepKind.Suspend:
                machines.Get(step.Target).Suspend();
                break;
            case ScriptStepKind.Partition:
                Partition([.. step.Target.Split(',').Select(machines.Get)]);
                break;
            case ScriptStepKind.HealNetwork:
                world.Network.HealAll();
                break;
            default:
                throw new ArgumentOutOfRangeException(nameof(step), step.Kind, "not a step");
        }
    }

    private void Partition(Machine[] separated)
    {
        for (int i = 0; i < separated.Length; i++)
        {
            foreach (Machine other in separated[..i])
            {
                world.Network.Partition(separated[i], other);
            }
        }
    }

    private async Task ExpectRefusalAsync(ScriptStep step)
    {
        HostedCommand command = HostedCommandText.Parse(step.Target);
        _mustRefuse = command.Machine;
        machines.Start(command);
        await clock.DelayAsync(step.Time, CancellationToken.None);
        if (_mustRefuse is not null)
        {
            world.Fail(ViolationClass.Safety, "hosted.not-refused", $"this command should have refused to start: {step.Target}");
        }
    }
}
