using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Suites;

namespace SimGraph.Coyote.Hooks.Patched;

/// <summary>The static fields of the rewritten copies in one schedule, which begins like a new process.</summary>
internal sealed class ScheduleStatics(Schedule schedule) : StaticFields
{
    protected override bool Owns(Type type) => Path.GetFileName(Path.GetDirectoryName(type.Assembly.Location)) == CoyoteTrace.CopiesFolder;

    protected override void WaitFor(Type type, Func<bool> isReady)
    {
        using ScheduleCall call = ScheduleCall.OfWait();
        if (call.Thread is { } thread)
        {
            schedule.Classes.Await(thread, type.TypeHandle.Value, isReady);
        }
    }
}
