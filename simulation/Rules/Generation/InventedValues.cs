using System.Globalization;
using System.Text.RegularExpressions;
using SimGraph.Rules.Endpoints;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Generation;

/// <summary>Invents values for an input from its type, its name, its attributes and a refusal, the most promising first.</summary>
internal static partial class InventedValues
{
    private const string User = InputValue.User, Letters = InputValue.Letters, Digits = InputValue.Digits;
    private const string OwnMail = $"{User}@example.com", OtherMail = $"{User}.{Letters}@example.com";
    private const string NewGuid = $"00000000-0000-4000-8000-00000000{Digits}";
    private const int LengthMax = 500;

    // The length of a text such as "annaabc", with which each invented one begins.
    private const int StartLength = 7;

    // The first row whose pattern matches the words of a name applies.
    private static readonly (string Name, string[] Texts)[] TextsByName =
    [
        ("new e?mail", [OtherMail]),
        ("mail", [OwnMail, OtherMail]),
        ("new pass", ["Other@Passw0rd!"]),
        ("pass(word|wd|phrase)?( |$)|pwd", ["Some@Passw0rd!", "Other@Passw0rd!", "SomePassw0rd"]),
        ("user ?name|login|identifier", [$"{User}user", OwnMail, $"{User}{Letters}"]),
        ("return (url|to|path)", ["/"]),
        ("url|uri|link|image|website|avatar|photo|picture", [$"https://example.com/{Letters}.png"]),
        ("phone|mobile", [$"+1202555{Digits}", $"091234{Digits}", $"0101234{Digits}", $"987654{Digits}"]),
        ("idempotency|(request|correlation) id", [NewGuid]),
        ("currency", ["USD", "EUR"]),
        ("country", ["US", "Germany"]),
        ("language|locale|culture", ["en", "en-US"]),
        ("zip|postal", ["12345"]),
        ("colou?r", ["#336699"]),
        ("time ?zone", ["UTC"]),
        ("card number", ["4242424242424242"]),
        ("cv[vc]", ["123"]),
        ("isbn", ["9780306406157"]),
        ("iban", ["DE89370400440532013000"]),
        ("json|metadata", ["{}"]),
        ("roles?( name)?$", ["Admin", "User"]),
        ("^(api )?version$", ["1", "2"]),
    ];

    private static readonly (string Name, double First)[] NumbersByName =
    [
        ("^page( number| index)?$|version", 1), ("offset|skip", 0), ("year", 2024), (@"\bage\b|minutes|duration", 30),
        ("stock|capacity|balance|limit|initial|total|max|available", 100), ("quantity|qty|count$|rating|guests|seats|min", 2),
    ];

    [GeneratedRegex(@"(?<![\w.-])[0-9]{1,7}(\.[0-9]+)?\b")]
    private static partial Regex Number();

    // Words in quotes, and the items of a list such as "one of: Open, Paid or Sent".
    [GeneratedRegex("""(?<=['"])[\w-]{2,30}(?=['"])|(?<=: |, | or | be |\(|\[)[A-Za-z][\w-]{1,29}(?=,| or |\.|\)|\]|$)""")]
    private static partial Regex Suggested();

    /// <param name="step">The request.</param>
    /// <param name="input">One of its inputs that has no children.</param>
    /// <param name="refusal">A refusal that may be about this input, or nothing.</param>
    public static IEnumerable<InputValue> For(RequestStep step, RouteInput input, string refusal)
    {
        // The texts go into files, so they must not repeat a secret that the application has quoted.
        refusal = Secrets.Hide(refusal);
        double[] numbers =
            [.. Number().Matches(refusal).Select(static one => double.Parse(one.Value, CultureInfo.InvariantCulture)).Take(4)];
        int rank = Periods.RankOf(input, step.Route!);
        string hour = FormattableString.Invariant($"{10 + (rank % 4)}:00"), time = $"{hour}:00";
        IEnumerable<InputValue> examples = ExamplesOf(step, input).Select(static json => new InputValue(json));
        return input.Kind switch
        {
            InputKind.Choice => examples,
            InputKind.Integer or InputKind.Decimal => examples.Concat(NumbersFor(step, input, numbers)),
            InputKind.Guid => Texts(NewGuid),
            InputKind.Time => Texts(time),
            InputKind.Date => Texts(DaysFor(input, rank).Select(Day)),
            InputKind.DateTime => Texts(DaysFor(input, rank).Select(days => $"{Day(days)}T{time}Z").Append($"{Day(7)}T{time}")),
            InputKind.File => Texts("a.png image/png", "a.pdf application/pdf", "a.csv text/csv"),
            InputKind.Text => TextsFor(step, input, examples.Concat(Periods.KindOf(input) switch
            {
                InputKind.Date => Texts(Day(DaysFor(input, rank)[0])),
                var kind => kind == InputKind.Time ? Texts(hour, "15:00") : [],
            }), refusal, numbers),
            _ when input.Place != InputPlace.Body => Texts("1", $"{User}{Letters}", NewGuid, Day(7)),
            _ => [InputValue.EmptyObject, .. Texts($"{User}{Letters}"), new("1"), .. Texts(Day(7), $"{Day(7)}T{time}Z")],
        };
    }

    private static IEnumerable<InputValue> Texts(params IEnumerable<string> texts) => texts.Select(InputValue.OfText);

    private static string Day(int offset) => FormattableString.Invariant($"{{{{$datetime 'yyyy-MM-dd' {offset} d}}}}");

    // The guess of which date is the end can be wrong. Day 10 lets the search reverse the period by changing only its start.
    private static int[] DaysFor(RouteInput input, int rank) =>
        InputNames.Has(input.Name, "birth|dob") ? [-11_000] : rank > 0 ? [7 + (2 * rank), 7, -1, 60] : [7, -2, 10, 0];

    // A row begins in its first state, so an update to that state would change nothing.
    private static List<string> ExamplesOf(RequestStep step, RouteInput input) =>
        InputNames.IsUpdate(step.Route!.Shape) && InputNames.Has(input.Name, "status|state")
            ? [.. input.Examples.Skip(1), .. input.Examples.Take(1)]
            : input.Examples;

    private static IEnumerable<InputValue> NumbersFor(RequestStep step, RouteInput input, double[] suggested)
    {
        bool isUpdate = InputNames.IsUpdate(step.Route!.Shape);
        double first = NumbersByName.Where(row => InputNames.Has(input.Name, row.Name)).Select(static row => row.First).FirstOrDefault(10);
        IEnumerable<double> all = InputNames.IsKey(input) ? [1, 2, 0] : [first + (isUpdate ? 1 : 0), 1, .. suggested, 100, 0, 10_000, -1];
        return all.Select(number => Math.Min(Math.Max(number, input.Min ?? number), input.Max ?? double.MaxValue))
            .Select(number => input.Kind == InputKind.Integer ? Math.Ceiling(number) : number)
            .Select(static number => new InputValue(number.ToString(CultureInfo.InvariantCulture)));
    }

    private static IEnumerable<InputValue> TextsFor(
        RequestStep step, RouteInput input, IEnumerable<InputValue> examples, string refusal, double[] lengths)
    {
        string[] named = TextsByName.FirstOrDefault(row => InputNames.Has(input.Name, row.Name)).Texts ?? [];
        bool repeatsNewPassword =
            InputNames.Has(input.Name, "confirm|repeat") && step.Route!.Inputs.Any(static one => InputNames.Has(one.Name, "new pass"));

        // A logged-in user's address is already taken, so this request needs a different one.
        bool namesOther = step.HasLogin && InputNames.Has(input.Name, "mail|user ?name");
        IEnumerable<string> suggested = Suggested().Matches(refusal).Select(static word => word.Value)
            .Where(word => InputNames.Similarity(word, input.Name) < InputNames.SameEnding);
        IEnumerable<InputValue> all =
        [
            .. examples,
            .. Texts(namesOther ? named.Reverse() : named.Skip(repeatsNewPassword ? 1 : 0)),

            // A number is a valid text too.
            .. Texts(input.IsDiscovered ? [InputNames.IsKey(input) ? "1" : "2", "true"] : []),
            .. Texts(OfLength(Math.Min(Math.Max(input.Min ?? 0, StartLength), input.Max ?? LengthMax), $"{User}{Letters}")),
            .. Texts(input.Pattern is null ? [] : [PatternSample.Of(input.Pattern)]),
            .. Texts(suggested.Take(6)),
            .. Texts(lengths.Where(static length => length is > 0 and <= LengthMax).SelectMany(static length =>
                new[] { OfLength(length, $"{User}{Letters}"), OfLength(length, $"{Digits}123") })),
            .. Texts($"AB{Digits}", $"123456{Digits}", OwnMail, "ABC", $"AB-{Digits}", "https://example.com/", NewGuid),
        ];
        return all.OrderByDescending(value => IsValid(HttpStepText.Fill(step, value)[1..^1], input));
    }

    private static string OfLength(double length, string start)
    {
        bool isNumeric = start.StartsWith(Digits, StringComparison.Ordinal);
        return length < StartLength
            ? (isNumeric ? "123456" : "ABCDEF")[..(int)Math.Max(0, length)]
            : start + new string(isNumeric ? '1' : 'x', (int)Math.Min(length, LengthMax) - StartLength);
    }

    private static bool IsValid(string text, RouteInput input) =>
        !(text.Length < input.Min || text.Length > input.Max) && (input.Pattern is null || PatternSample.MayMatch(text, input.Pattern));
}
