// Passes the calls of one component to the run's listener. It makes no choices and does not affect the hash, so a run is identical with and
// without a listener.

using System.Globalization;
using SimGraph.Runtime.Probes;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Inputs;

/// <summary>The input log of one instance of a component.</summary>
internal sealed class SimulatedInputLog(
    Machine machine, string component, string name, int life, Action<RecordedInput> listener) : IInputLog
{
    public void Asked(string call, Task? answer, params ReadOnlySpan<InputArgument> arguments)
    {
        World world = machine.World;
        listener(new RecordedInput
        {
            Machine = machine.Name,
            Component = component,
            Name = name,
            Life = life,
            Caller = world.Scheduler.Current is { } task ? string.Create(CultureInfo.InvariantCulture, $"{task.Path}#{task.Number}")
                : "world",
            Step = world.Scheduler.Steps,
            At = world.Now,
            Call = call,
            Arguments = arguments.ToArray(),
            Answer = answer,
        });
    }
}
