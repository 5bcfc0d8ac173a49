// Enumerates the disk states that a crash or power loss may leave. The extreme patterns come first (killed process, everything kept,
// everything lost). Next comes every subset of the unflushed changes (each write and length change kept or lost, each prefix of a folder's
// changes, each in-flight call applied or not). Last come random patterns from the full disk model (torn writes, zero-filled growth,
// partial calls). If there are more subsets than the limit, they are sampled.

using SimGraph.Simulation.Choices;

namespace SimGraph.Simulation.Disk;

/// <summary>Enumerates the disk states that can survive a crash. The same arguments give the same sequence.</summary>
/// <param name="snapshot">The disk at the moment of the crash.</param>
/// <param name="subsetsMax">The maximum number of subsets.</param>
/// <param name="chosenMax">The number of random patterns.</param>
/// <param name="seed">The seed for samples and random patterns.</param>
internal sealed class SurvivalPatterns(DiskSnapshot snapshot, int subsetsMax, int chosenMax, ulong seed)
{
    private const uint EachAlone = 3;

    /// <summary>Enumerates all survivors lazily.</summary>
    public IEnumerable<Survivor> All()
    {
        if (snapshot.Pending > 0 || snapshot.Image.HasFailedFlush)
        {
            yield return Make("killed", losesPower: false, static (_, _) => 0);
        }

        if (snapshot.Pending == 0)
        {
            yield return Make("at rest", losesPower: true, static (_, _) => 0);
            yield break;
        }

        yield return Make("killed, calls in flight done", losesPower: false, static (_, bound) => bound - 1);
        yield return Make(
            "all kept", losesPower: true,
            static (what, bound) => what.StartsWith("disk.orphan", StringComparison.Ordinal) ? bound - 1 : 0);
        yield return Make("all lost", losesPower: true, LoseAll);
        foreach (Survivor survivor in Subsets())
        {
            yield return survivor;
        }

        for (int number = 0; number < chosenMax; number++)
        {
            yield return Choose(number);
        }
    }

    /// <summary>Enumerates only the worst cases of power loss: everything lost, and the random patterns.</summary>
    public IEnumerable<Survivor> Worst()
    {
        yield return Make(snapshot.Pending == 0 ? "at rest" : "all lost", losesPower: true, LoseAll);
        for (int number = 0; number < chosenMax && snapshot.Pending > 0; number++)
        {
            yield return Choose(number);
        }
    }

    private static uint LoseAll(string what, uint bound) => what switch
    {
        "disk.loss.file" or "disk.loss.length" => 1,
        "disk.loss.names" => bound - 1,
        _ => 0,
    };

    private static uint Draw(ulong key, ulong ordinal, uint bound) => (uint)(((StableHash.Combine(key, ordinal) >> 32) * bound) >> 32);

    private IEnumerable<Survivor> Subsets()
    {
        if (subsetsMax == 0)
        {
            yield break;
        }

        var odometer = new ChoiceOdometer();
        Survivor first = Make("subset 0", losesPower: true, (what, bound) => Restrict(what, bound, odometer.Next));
        if (odometer.Combinations <= (ulong)subsetsMax)
        {
            yield return first;
            for (int number = 1; number < subsetsMax && odometer.Advance(); number++)
            {
                yield return Make($"subset {number}", losesPower: true, (what, bound) => Restrict(what, bound, odometer.Next));
            }

            yield break;
        }

        for (int number = 0; number < subsetsMax; number++)
        {
            ulong key = StableHash.Combine(~seed, (ulong)number);
            ulong ordinal = 0;
            yield return Make(
                $"sampled subset {number}", losesPower: true,
                (what, bound) => Restrict(what, bound, radix => Draw(key, ordinal++, radix)));
        }
    }

    private Survivor Choose(int number)
    {
        ulong key = StableHash.Combine(seed, (ulong)number);
        ulong ordinal = 0;
        return Make($"chosen {number}", losesPower: true, (_, bound) => Draw(key, ordinal++, bound));
    }

    // Restricts the choices so that each change is either fully kept or fully lost.
    private static uint Restrict(string what, uint bound, Func<uint, uint> digit) => what switch
    {
        "disk.loss.file" => EachAlone,
        "disk.loss.names" or "disk.loss.overtaken-name" => digit(bound),
        "disk.loss.write" or "disk.loss.length" => digit(2),
        _ when what.StartsWith("disk.orphan", StringComparison.Ordinal) => digit(2) * (bound - 1),
        _ => 0,
    };

    private Survivor Make(string pattern, bool losesPower, DiskChooser choose)
    {
        var decisions = new List<SurvivalDecision>();
        DiskSnapshot disk = snapshot.After(losesPower, (what, bound) =>
        {
            uint value = choose(what, bound);
            decisions.Add(new SurvivalDecision(what, value, bound));
            return value;
        });
        return new Survivor(pattern, losesPower, decisions, disk);
    }
}
