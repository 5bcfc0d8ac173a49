using System.Reflection;
using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Suites;

namespace SimGraph.Coyote.Hooks.Patched;

/// <summary>The static fields of the rewritten copies in one schedule, which begins like a new process.</summary>
internal sealed class ScheduleStatics(Schedule schedule) : StaticFields
{
    public override IEnumerable<object?> ValuesIn(Assembly assembly) =>
        IsCopy(assembly) ? base.ValuesIn(assembly) : RealStatics.ValuesIn(assembly);

    protected override bool Owns(Type type) => IsCopy(type.Assembly);

    protected override void WaitFor(Type type, Func<bool> isReady)
    {
        using ScheduleCall call = ScheduleCall.OfWait();
        if (call.Thread is { } thread)
        {
            schedule.Classes.Await(thread, type.TypeHandle.Value, isReady);
        }
    }

    private static bool IsCopy(Assembly assembly) => Path.GetFileName(Path.GetDirectoryName(assembly.Location)) == CoyoteTrace.CopiesFolder;
}
