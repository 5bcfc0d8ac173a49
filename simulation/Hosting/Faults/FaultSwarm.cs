// The length of a workload is unknown when its plan is drawn. So faults wait for the nth event, and n is spread evenly over the orders of
// magnitude: a short run meets the first few faults, and a run that is a thousand times longer meets about three times as many.

using SimGraph.Hosting.Linux.Faults;
using SimGraph.Hosting.Processes;
using SimGraph.Hosting.Running;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Network;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Hosting.Faults;

/// <summary>Draws the network, machine and disk faults of a run in the profile <c>swarm</c>.</summary>
internal sealed class FaultSwarm(PlanChoices choices)
{
    private const int RunsPerQuietRun = 8;
    private const int MutePartsPerMillionMax = 20_000;

    // The last octave of event numbers ends at 131,070.
    private const int Octaves = 16;

    private const int ShortestPauseMax = 5;

    private readonly FaultDraws _draws = new(Profiles.Swarm, choices.Draw);

    /// <summary>Returns the plan with drawn rates and additional faults.</summary>
    public HostedPlan AddTo(HostedPlan plan)
    {
        IReadOnlyList<HostedFault> scripted = plan.Faults ?? [];
        if (choices.Draw("faults", RunsPerQuietRun) == 0)
        {
            return plan with { Network = NetworkFaultOptions.None, Faults = scripted };
        }

        string[] machines = [.. plan.Machines.Select(static text => HostedCommandText.Parse(text).Machine)];
        return plan with
        {
            Network = _draws.OfNetwork() with { MutePartsPerMillion = _draws.Rate("network.mute", MutePartsPerMillionMax) },
            Faults = [.. scripted, .. OfLinks(machines), .. OfMachines([.. machines.Where(plan.Unreliable.Contains)])],

            // Power losses are aimed at writes, so they would fail every program that appends a line, flushes it, and has no checksum.
            PowerLoss = PowerLossPolicy.KeepsFirstSector,
        };
    }

    // The last machine is the client, so the others send the answers.
    private IEnumerable<HostedFault> OfLinks(string[] machines) => machines.Length < 2 ? [] :
    [
        .. Aim("lost-answer", machines[..^1], [ConnectionTurns.Answer], [LoseInFlight])
            .Select(static fault => fault with { Duration = TimeSpan.Zero }),
        .. Aim("late-message", machines, ["send"], [Partition]).Select(fault => fault with
        {
            Other = Pick("late-message.other", Array.FindAll(machines, name => name != fault.Machine)),
        }),
    ];

    // Disks only stall. A correct program may exit when its disk returns an error, and that would be reported as a violation.
    private IEnumerable<HostedFault> OfMachines(string[] unreliable) => unreliable.Length == 0 ? [] :
    [
        .. Aim("after-flush", unreliable, ["flush"], [Crash]),
        .. Aim("before-flush", unreliable, ["write"], [PowerLoss]),

        // A machine without power sends no reset, so only a timeout ends the read of a peer that has received half of an answer.
        .. Aim("after-send", unreliable, ["send"], [PowerLoss]),
        .. Aim("interruption", unreliable, ["deliver", "send", "write"], [.. RandomMachineFaults.Kinds, DiskStall]),
        .. unreliable.Where(_ => _draws.Enabled("recurring"))
            .Select(machine => HostedFault.Recurring(machine, ShortestPauseMax * (1 << choices.Draw("recurring.pause-scale", 3)))),
    ];

    /// <summary>In half of the runs, draws one fault for every two or every four octaves of event numbers.</summary>
    private IEnumerable<HostedFault> Aim(string name, string[] machines, string[] events, MachineFaultKind[] kinds)
    {
        if (!_draws.Enabled(name))
        {
            yield break;
        }

        int octavesPerFault = 4 >> choices.Draw($"{name}.density", 2);
        int millisecondsMax = (int)HostedFault.DurationMax.TotalMilliseconds >> (2 * choices.Draw($"{name}.duration-scale", 3));
        for (int first = 0; first < Octaves; first += octavesPerFault)
        {
            // The octaves of skipped events are 0 to 1, 2 to 5, 6 to 13, and so on.
            int width = 2 << (first + choices.Draw($"{name}.octave", octavesPerFault));
            TimeSpan duration = TimeSpan.FromMilliseconds(1 + choices.Draw($"{name}.duration", millisecondsMax));
            yield return new HostedFault(Pick($"{name}.kind", kinds), Pick($"{name}.machine", machines), duration)
            {
                Event = Pick($"{name}.event", events),
                Skip = width - 2 + choices.Draw($"{name}.skip", width),
            };
        }
    }

    private T Pick<T>(string name, T[] items) => items[choices.Draw(name, items.Length)];
}
