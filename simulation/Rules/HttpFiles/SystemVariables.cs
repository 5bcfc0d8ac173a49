using System.Globalization;
using System.IO.Hashing;
using System.Text.RegularExpressions;
using SimGraph;

namespace SimGraph.Rules.HttpFiles;

/// <summary>
/// Computes the variables that begin with a dollar sign, such as <c>{{$guid}}</c>. Their random values repeat in each run.
/// </summary>
internal sealed partial class SystemVariables(IWebApplication application)
{
    /// <summary>The number of random values so far.</summary>
    public int Draws { get; set; }

    [GeneratedRegex("""'[^']*'|"[^"]*"|[^\s(),]+""")]
    private static partial Regex Word();

    /// <summary>Returns null if the variable is not supported, or has no value.</summary>
    /// <exception cref="UsageException">An argument is invalid.</exception>
    public string? Evaluate(string expression)
    {
        string[] words =
            [.. Word().Matches(expression).Select(static word => word.Value is ['"' or '\'', .. var bare, _] ? bare : word.Value)];
        try
        {
            return Evaluate(words[0], words[1..]);
        }
        catch (Exception exception) when (exception is OverflowException or ArgumentOutOfRangeException or FormatException)
        {
            throw new UsageException($"{{{{{expression}}}}} has an invalid argument: {exception.Message}");
        }
    }

    private static int NumberOf(string text) => int.Parse(text, CultureInfo.InvariantCulture);

    private static long LongOf(string text) => long.Parse(text, CultureInfo.InvariantCulture);

    private static int LengthOf(string text) => ushort.Parse(text, CultureInfo.InvariantCulture);

    // The manual of Visual Studio spells these names in several ways, such as $timeStamp.
    private string? Evaluate(string name, string[] arguments) => (name.ToUpperInvariant(), arguments) switch
    {
        ("$GUID" or "$UUID" or "$RANDOM.UUID", []) => new Guid(Draw(16)).ToString(),
        ("$RANDOMINT" or "$RANDOM.INTEGER", []) => Between(0, 1000),
        ("$RANDOMINT" or "$RANDOM.INTEGER", [var min, var max]) => Between(LongOf(min), LongOf(max)),
        ("$RANDOM.ALPHABETIC" or "$RANDOM.ALPHANUMERIC", [var length]) => Letters(LengthOf(length)),
        ("$RANDOM.HEXADECIMAL", [var length]) => Convert.ToHexString(Draw(LengthOf(length)))[..LengthOf(length)].ToLowerInvariant(),
        ("$RANDOM.EMAIL", []) => $"{Letters(8)}@example.com",
        ("$TIMESTAMP", _) => TimeAt(arguments).ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture),
        ("$ISOTIMESTAMP" or "$DATETIME" or "$LOCALDATETIME", []) => TimeFormat.Apply(application.Now, "iso8601"),
        ("$DATETIME" or "$LOCALDATETIME", [var format, .. var offset]) => TimeFormat.Apply(TimeAt(offset), format),
        _ => name.Split('.', 2) is ["$env", var variable] ? application.VariableOf(variable) : null,
    };

    private DateTimeOffset TimeAt(string[] offset) => offset switch
    {
        [] => application.Now,
        [var count, "y"] => application.Now.AddYears(NumberOf(count)),
        [var count, "M"] => application.Now.AddMonths(NumberOf(count)),
        [var count, "w"] => application.Now.AddDays(7.0 * NumberOf(count)),
        [var count, "d"] => application.Now.AddDays(NumberOf(count)),
        [var count, "h"] => application.Now.AddHours(NumberOf(count)),
        [var count, "m"] => application.Now.AddMinutes(NumberOf(count)),
        [var count, "s"] => application.Now.AddSeconds(NumberOf(count)),
        [var count, "ms"] => application.Now.AddMilliseconds(NumberOf(count)),
        _ => throw new UsageException($"'{string.Join(' ', offset)}' is no offset of a time, such as '7 d'"),
    };

    private string Between(long min, long max) =>
        (min + (BitConverter.ToUInt32(Draw(sizeof(uint))) % Math.Max(1, max - min))).ToString(CultureInfo.InvariantCulture);

    private string Letters(int length) => string.Concat(Draw(length).Select(static value => (char)('a' + (value % 26))));

    private byte[] Draw(int count) =>
        [.. Enumerable.Range(0, count).Select(_ => (byte)XxHash3.HashToUInt64(BitConverter.GetBytes(Draws++)))];
}
