using System.Globalization;
using System.IO.Hashing;
using System.Text.RegularExpressions;
using SimGraph;

namespace SimGraph.Hosting.Requests.HttpFiles;

/// <summary>
/// Computes the variables that begin with a dollar sign, such as <c>{{$guid}}</c>. Their random values repeat in each run.
/// </summary>
internal sealed partial class SystemVariables(IWebApplication application)
{
    private int _draws;

    [GeneratedRegex("""'[^']*'|"[^"]*"|[^\s(),]+""")]
    private static partial Regex Word { get; }

    /// <exception cref="UsageException">The variable is not supported, or has no value.</exception>
    public string Evaluate(string expression)
    {
        string[] words = [.. Word.Matches(expression).Select(static word => word.Value.Trim('"', '\''))];
        string? value;
        try
        {
            value = Evaluate(words[0], words[1..]);
        }
        catch (Exception exception) when (exception is OverflowException or ArgumentOutOfRangeException or FormatException)
        {
            throw new UsageException($"{{{{{expression}}}}} has an invalid argument: {exception.Message}");
        }

        return value ?? throw new UsageException($"{{{{{expression}}}}} is not supported, or has no value");
    }

    private static int NumberOf(string text) => int.Parse(text, CultureInfo.InvariantCulture);

    // REST Client has the formats of Day.js, and Visual Studio those of .NET.
    private static string Format(DateTimeOffset time, string format) => time.ToString(
        format switch
        {
            "iso8601" => "yyyy-MM-ddTHH:mm:ss.fffZ",
            "rfc1123" => "R",
            _ => format.Replace('Y', 'y').Replace('D', 'd').Replace('S', 'f').Replace('[', '\'').Replace(']', '\''),
        },
        CultureInfo.InvariantCulture);

    private string? Evaluate(string name, string[] arguments) => (name, arguments) switch
    {
        ("$guid" or "$uuid" or "$random.uuid", []) => new Guid(Draw(16)).ToString(),
        ("$randomInt" or "$random.integer", []) => Between(0, 1000),
        ("$randomInt" or "$random.integer", [var min, var max]) => Between(NumberOf(min), NumberOf(max)),
        ("$random.alphabetic" or "$random.alphanumeric", [var length]) => Letters(byte.Parse(length, CultureInfo.InvariantCulture)),
        ("$random.email", []) => $"{Letters(8)}@example.com",
        ("$timestamp", _) => TimeAt(arguments).ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture),
        ("$isoTimestamp", []) => Format(application.Now, "iso8601"),
        ("$datetime" or "$localDatetime", [var format, .. var offset]) => Format(TimeAt(offset), format),
        ("$processEnv", [var variable]) => application.VariableOf(variable),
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
        [.. Enumerable.Range(0, count).Select(_ => (byte)XxHash3.HashToUInt64(BitConverter.GetBytes(_draws++)))];
}
