using System.Reflection;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Interception.Processes;

/// <summary>
/// Finds a scenario that reads its own copy of a static field, which only a machine has changed. An assertion about that copy, such as
/// that a list has no duplicates, would pass whatever the machine does.
/// </summary>
internal sealed class ScenarioReads
{
    private readonly HashSet<(int Place, (nint Class, string Field) Key)> _read = [];
    private readonly HashSet<int> _placesOfMachines = [];
    private readonly Dictionary<(nint Class, string Field), Machine> _writers = [];
    private readonly HashSet<(nint Class, string Field)> _changedByScenario = [];
    private World? _world;

    /// <summary>Notes that a place in the test assembly reads a field, or the property that has it.</summary>
    public void Add(SimulatedProcess reader, RuntimeTypeHandle type, string field, int place)
    {
        _world = reader.Machine.World;
        if (reader.Machine != _world.Harness)
        {
            _placesOfMachines.Add(place);
        }
        else if (_read.Add((place, (type.Value, field))) && reader.HasChanged(type, field))
        {
            // The scenario may undo its change before the end, as with a count of the calls in progress.
            _changedByScenario.Add((type.Value, field));
        }
    }

    public void NoteChanges(SimulatedProcess process)
    {
        using var real = new RealScope();
        foreach (FieldInfo field in process.FindChanged())
        {
            (nint, string) key = (field.DeclaringType!.TypeHandle.Value, field.Name);
            _ = process.Machine == process.Machine.World.Harness ? _changedByScenario.Add(key) : _writers.TryAdd(key, process.Machine);
        }
    }

    /// <summary>Fails a run that has passed, and adds a note to one that has failed.</summary>
    public RunResult Explain(RunResult result)
    {
        foreach (Machine machine in _read.Count == 0 ? [] : _world!.AllMachines)
        {
            (machine.Process?.Intercepted as SimulatedProcess)?.End();
        }

        using var real = new RealScope();

        // Code that both sides run, such as a cache, means the copy of its own process.
        string[] problems = [.. _read.Where(one => !_placesOfMachines.Contains(one.Place)).Select(static one => one.Key)
            .Where(_writers.ContainsKey).Except(_changedByScenario).Select(Describe).Order(StringComparer.Ordinal)];
        return problems is [] || result.Stopped ? result : result with
        {
            Violation = result.Violation?.With(SectionKind.Note, problems)
                ?? new(ViolationClass.Harness, "harness.static-field", string.Join('\n', problems), result.Steps, result.VirtualTime),
        };
    }

    private string Describe((nint Class, string Field) key)
    {
        Type type = Type.GetTypeFromHandle(RuntimeTypeHandle.FromIntPtr(key.Class))!;
        return $"the scenario reads {type.Name}.{key.Field.TrimStart('<').Split('>')[0]}, which only {_writers[key].Name} has changed. "
            + "Each process has its own static fields, so the scenario sees the initial value. To collect results, pass an object to the "
            + "machine, such as a captured list.";
    }
}
