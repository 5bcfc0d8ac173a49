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

    public static Task DecimalByReference(Cell _)
    {
        decimal total = 0;
        return Twice(() => Increment(ref total));

        static void Increment(ref decimal value) => value++;
    }

    public static Task WholeStructAndPart(Cell _)
    {
        (long Count, long Sum) totals = default;
        return Both(() => totals = (1, 2), () => totals.Sum++);
    }

    public static Task ElementOfSpan(Cell _)
    {
        byte[] buffer = [0];
        return Twice(() => buffer.AsSpan()[0]++);
    }

    public static Task HalfAtomic(Cell cell) => Both(() => Interlocked.Increment(ref cell.Value), () => cell.Value--);

    public static Task VolatileIncrement(Cell cell) => Twice(() => cell.Hits++);

    public static Task LazyReference(Cell cell)
    {
        Cell? made = null;
        return Twice(() => made ??= cell);
    }

    public static Task ReplacedReference(Cell cell)
    {
        Cell? made = null;
        return Twice(() => made = made is null ? cell : new Cell());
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
