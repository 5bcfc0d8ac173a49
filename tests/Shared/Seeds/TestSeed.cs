using System.Globalization;
using FsCheck;
using Xunit;

namespace SimGraph.Tests;

/// <summary>
/// The seed of every FsCheck property. It is fixed, so that a commit has the same result on every machine. <c>SIMGRAPH_TEST_SEED</c>
/// selects other cases. A test that takes the seed says in its output how to repeat it.
/// </summary>
internal static class TestSeed
{
    public const string Variable = "SIMGRAPH_TEST_SEED";

    /// <summary>The number that FsCheck's generator adds to its state for each draw.</summary>
    public const ulong Increment = 1;

    private const ulong Default = 20_260_101;

    // Neighboring seeds would draw the same numbers, shifted by one place. So consecutive values of the variable lie this far apart.
    private const ulong Distance = 0x9E37_79B9_7F4A_7C15;

    /// <summary>The configuration for <c>Check.One</c>.</summary>
    public static Config Config => ConfigOf(Take());

    public static Config ConfigOf(ulong seed) => Config.QuickThrowOnFailure.WithReplay(seed, Increment).WithQuietOnSuccess(true);

    /// <param name="ownVariable">Sets the exact seed of one group of properties, and takes precedence.</param>
    public static ulong Take(string? ownVariable = null)
    {
        (ulong seed, string setting) = Select(ownVariable, Environment.GetEnvironmentVariable);
        TestContext.Current.TestOutputHelper?.WriteLine($"To repeat these cases, run this test with {setting}.");
        return seed;
    }

    /// <summary>Returns the seed, and the assignment of a variable that selects it again.</summary>
    public static (ulong Seed, string Setting) Select(string? ownVariable, Func<string, string?> environment)
    {
        if (ownVariable is not null && Read(ownVariable) is { } exact)
        {
            return (exact, $"{ownVariable}={exact}");
        }

        ulong number = Read(Variable) ?? 0;
        return (unchecked(Default + (number * Distance)), $"{Variable}={number}");

        ulong? Read(string name) => environment(name) switch
        {
            null or "" => null,
            string text when ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out ulong value) => value,
            string text => throw new FormatException($"{name} is '{text}'. Set it to a whole number from 0 to 2^64 - 1, or unset it."),
        };
    }
}
