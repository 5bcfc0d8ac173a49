using static SimGraph.HostedPrograms.Races.RaceTable;

namespace SimGraph.HostedPrograms.Races;

/// <summary>Programs that throw if their racing accesses have another order.</summary>
internal static class Failing
{
    public static async Task LostUpdate(Cell cell)
    {
        await Apart(() => cell.Value++, () => cell.Value++);
        ArgumentOutOfRangeException.ThrowIfNotEqual(cell.Value, 2);
    }

    public static Task ReadTooEarly(Cell cell) => Apart(() => cell.Value = 1, () => ArgumentOutOfRangeException.ThrowIfZero(cell.Value));
}
