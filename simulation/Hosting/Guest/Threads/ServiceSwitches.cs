using SimGraph.Hosting.Patching;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Threads;

/// <summary>Decides before which accesses the process of a service switches threads.</summary>
internal sealed class ServiceSwitches(Machine machine, ThreadControl threads)
{
    // Accesses without a source line are one place for each kind.
    private const string InPackage = "an access in a package";
    private const string AtCollection = "a call on a collection";
    private const string Unlabelled = "an access without a source line";

    // Packages have many more points than the program. They are counted separately, so that they do not use up its switches.
    private readonly SwitchRate _inProgram =
        new(machine, "hosted.switch", rates: 6) { IsEager = threads.Scheduling.SwitchPlaces is not null };

    private readonly SwitchRate _inPackages = new(machine, "hosted.package-switch", rates: 8);
    private readonly SortedSet<string>? _places = threads.Scheduling.SwitchPlaces is { } only ? new(only, StringComparer.Ordinal) : null;

    /// <summary>Returns null if the thread continues, and otherwise whether it <see cref="SwitchRate.Pauses"/>.</summary>
    public bool? Decide(HostedThread self, ThreadCall call, object? subject)
    {
        (SwitchRate rate, string place) = subject switch
        {
            _ when call == ThreadCall.SwitchInPackage => (_inPackages, InPackage),
            string label => (_inProgram, label),
            null => (_inProgram, Unlabelled),
            _ => (_inProgram, AtCollection),
        };
        if (_places?.Contains(place) == false || !rate.IsDue())
        {
            return null;
        }

        threads.SwitchedPlaces.Add(place);
        if (_places is not null && subject is string && machine.World.Trace.IsRecording)
        {
            machine.World.Trace.Note(machine, "switch", $"{self.Name} paused before it {place}");
        }

        return rate.Pauses();
    }
}
