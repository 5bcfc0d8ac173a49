using System.Diagnostics.CodeAnalysis;
using static SimGraph.HostedPrograms.Races.RaceTable;

namespace SimGraph.HostedPrograms.Races;

/// <summary>Races that are reached through addresses, or that unrelated synchronization could hide.</summary>
internal static partial class Racy
{
    public static Task FieldOfStruct(Cell _)
    {
        (int Count, int Sum) totals = default;
        return Twice(() => totals.Count++);
    }

    public static Task ReferenceParameter(Cell cell)
    {
        return Twice(() => Increment(ref cell.Value));

        static void Increment(ref int value) => value++;
    }

    public static async Task WriteUnderReadLock(Cell cell)
    {
        using var gate = new ReaderWriterLockSlim();
        await Twice(() =>
        {
            gate.EnterReadLock();
            cell.Value++;
            gate.ExitReadLock();
        });
    }

    public static Task BetweenDelays(Cell cell)
    {
        return Task.WhenAll(IncrementAsync(10), IncrementAsync(50));

        async Task IncrementAsync(int milliseconds)
        {
            await Task.Delay(milliseconds);
            cell.Value++;
            await Task.Delay(1);
        }
    }

    [UnconditionalSuppressMessage("SimGraph", "DataRace")]
    public static Task HarmlessWithoutReason(Cell cell) => Twice(() => cell.Value = 1);
}
