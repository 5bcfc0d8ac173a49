using SimGraph.Hosting.Patching;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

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

    // The threads that are switched out before a source line. Only a shrunk run with events lists them, because its switches matter.
    private readonly List<(HostedThread Thread, string Label)> _paused = [];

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
            Continue(self, subject);
            return null;
        }

        threads.SwitchedPlaces.Add(place);
        if (_places is not null && subject is string && machine.World.Trace.IsRecording)
        {
            _paused.Add((self, place));
            machine.World.Trace.Note(machine, "switch", $"thread '{self.Name}' pauses before it {LabelText.ActionOf(place)}");
        }

        return rate.Pauses();
    }

    /// <summary>Called when a thread makes its access. Notes a thread that is paused before a conflicting one.</summary>
    public void Continue(HostedThread self, object? subject)
    {
        if (_paused.Count > 0 && subject is string label)
        {
            NoteOverlap(self, label);
        }
    }

    public static void NoteOverlap(Machine machine, (HostedThread Thread, string Label) paused, (HostedThread Thread, string Label) other)
    {
        if (machine.World.Trace.IsRecording)
        {
            machine.World.Trace.Note(
                machine, "overlap",
                $"thread '{paused.Thread.Name}' pauses before it {LabelText.ActionOf(paused.Label)}, "
                    + $"and meanwhile thread '{other.Thread.Name}' {LabelText.ActionOf(other.Label)}");
        }
    }

    private void NoteOverlap(HostedThread self, string label)
    {
        _paused.RemoveAll(paused => paused.Thread == self);
        if (_paused.Find(paused => LabelText.Conflict(paused.Label, label)) is ({ } other, { } pending))
        {
            NoteOverlap(machine, (other, pending), (self, label));
        }
    }
}
