using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration;

/// <summary>Names the files of a run. The name of a user's scenario may have characters that Windows forbids in a file name.</summary>
internal static class RunFileName
{
    private const int CheckLengthMax = 40;

    /// <summary>Returns a name without an extension.</summary>
    public static string Of(string scenario, string profile, ulong seed) =>
        Without(Path.GetInvalidFileNameChars(), FormattableString.Invariant($"{scenario}-{profile}-{seed}"));

    /// <summary>
    /// Returns a name without an extension that all runs with this failure share. A seed cannot name a failure, because it shows another
    /// one after an edit. The hash tells apart the failures of one check.
    /// </summary>
    public static string Of(string scenario, Violation violation)
    {
        string signature = ViolationSignature.Of(violation);
        IEnumerable<char> check = ViolationSignature.CheckOf(signature).Take(CheckLengthMax)
            .Select(static letter => char.IsAsciiLetterOrDigit(letter) || letter is '.' or '-' ? letter : '_');
        ulong hash = StableHash.Mix(StableHash.Of($"{scenario} {violation.Class} {signature}")) & 0xFFFFFF;
        return Without(Path.GetInvalidFileNameChars(), FormattableString.Invariant($"{scenario}-{string.Concat(check)}-{hash:x6}"));
    }

    /// <summary>Replaces the forbidden characters. A slash is kept, and separates folders on every platform.</summary>
    public static string Without(char[] forbidden, string name) =>
        string.Concat(name.Select(letter => letter != '/' && forbidden.Contains(letter) ? '_' : letter));
}
