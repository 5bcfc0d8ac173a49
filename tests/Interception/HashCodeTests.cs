using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>The hash code of a string differs between processes where real ones would disagree, and nowhere else.</summary>
public sealed class HashCodeTests
{
    private const string Name = "customer";

    private static readonly Dictionary<string, Func<int>> Codes = new()
    {
        ["string"] = static () => Name.GetHashCode(),
        ["generic"] = static () => OfGeneric(Name),
        ["comparer"] = static () => OfComparer(EqualityComparer<string>.Default, Name),
        ["ignoring case"] = static () => StringComparer.OrdinalIgnoreCase.GetHashCode(Name),
        ["combined"] = static () => HashCode.Combine(1),
        ["table"] = static () => new Table().CodeOf(Name),
        ["number"] = static () => OfGeneric(7) + OfComparer(EqualityComparer<long>.Default, 7) + ((object)7).GetHashCode(),
        ["stable comparer"] = static () => OfComparer(new ByLength(), Name),
        ["key"] = static () => new Key(Name).GetHashCode(),
    };

    [Theory]
    [InlineData("string", true)]
    [InlineData("generic", true)]
    [InlineData("comparer", true)]
    [InlineData("ignoring case", true)]
    [InlineData("combined", true)]
    [InlineData("table", true)]
    [InlineData("number", false)]
    [InlineData("stable comparer", false)]
    [InlineData("key", false)]
    public void A_restart_changes_the_random_codes(string kind, bool isRandom) => Runs.Passing(async (world, _) =>
        Assert.Equal(isRandom, await DiffersAfterRestartAsync(world, () => Codes[kind]())));

    [Fact]
    public void A_table_of_the_scenario_has_one_code_for_all_machines() => Runs.Passing(static async (world, _) =>
    {
        var shared = new Table();
        Assert.False(await DiffersAfterRestartAsync(world, () => shared.CodeOf(Name)));
    });

    [Fact]
    public void A_process_has_one_code_for_a_string() => Runs.Passing(static _ =>
    {
        Assert.Single(((string[])["string", "generic", "comparer", "table"]).Select(static kind => Codes[kind]()).Distinct());
        return Task.CompletedTask;
    });

    private static async Task<bool> DiffersAfterRestartAsync(World world, Func<int> compute)
    {
        HashSet<int> codes = [];
        Machine server = world.AddMachine("server", new());
        await server.Boot((_, _) => Task.FromResult(codes.Add(compute()))).Exited;
        await server.Restart().Exited;
        return codes.Count > 1;
    }

    private static int OfGeneric<T>(T value)
        where T : notnull => value.GetHashCode();

    private static int OfComparer<T>(IEqualityComparer<T> comparer, T value)
        where T : notnull => comparer.GetHashCode(value);

    private static int OfKey(string name) => name.GetHashCode();

    private sealed record Table(int Mask = -1)
    {
        public int CodeOf(string name) => name.GetHashCode() & Mask;
    }

    private sealed class Key(string name)
    {
        private readonly int _hash = OfKey(name);

        public override bool Equals(object? obj) => obj is Key other && other._hash == _hash;

        public override int GetHashCode() => _hash;
    }

    private sealed class ByLength : IEqualityComparer<string>
    {
        public bool Equals(string? x, string? y) => x == y;

        public int GetHashCode(string obj) => obj.Length;
    }
}
