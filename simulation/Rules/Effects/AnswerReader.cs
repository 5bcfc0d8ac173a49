using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Effects;

/// <summary>Learns from executions without faults what a successful answer to a request looks like.</summary>
internal sealed class AnswerReader
{
    private const string Body = "body", Location = "location";
    private const int WordLengthMax = 32;

    private readonly Masks _masks = new();
    private readonly int _status;
    private readonly Cell[][] _usual;

    public AnswerReader(RequestOutcome[] alone)
    {
        _status = alone[0].Status;
        _masks.Learn(alone.Select(static one => CellsOf(one.Answer).Select(static cell => (cell.Name, cell.New))));
        _usual = Array.ConvertAll(alone, one => Read(one.Answer));
    }

    /// <summary>Whether each answer has a new value, such as a token.</summary>
    public bool IssuesValue => Array.Exists(_usual[0], IsIssued);

    public AnswerChange KindOf(int status, AnswerContent answer)
    {
        if (status != _status && !Statuses.IsSuccess(status))
        {
            return AnswerChange.Error;
        }

        if (Statuses.IsRedirection(_status) && !Statuses.IsRedirection(status))
        {
            return AnswerChange.Refusal;
        }

        Cell[] cells = Read(answer);
        if (HasNewMessage(cells, Statuses.IsRedirection(status)))
        {
            return AnswerChange.Refusal;
        }

        AnswerChange kind = _usual.Min(usual => Compare(cells, usual));
        return status != _status && kind < AnswerChange.OtherText ? AnswerChange.OtherText : kind;
    }

    /// <summary>Lists what is new in an answer.</summary>
    public string Describe(AnswerContent answer) => EffectText.Of(NewsIn(answer), _usual[0]);

    public Cell[] NewsIn(AnswerContent answer) => Except(Read(answer), _usual[0]);

    /// <summary>Returns what only the first answer has. A cache repeats generated values, so all that look generated are ignored.</summary>
    public Cell[] Compare(AnswerContent first, AnswerContent second)
    {
        return Except(Masked(first), Masked(second));

        Cell[] Masked(AnswerContent answer) =>
            Array.ConvertAll(Read(answer), static cell => cell.Mask < Mask.Tokens ? cell with { Mask = Mask.Tokens } : cell);
    }

    public bool LacksData(AnswerContent answer) => Array.TrueForAll(_usual, usual => Except(usual, Read(answer)) is not []);

    /// <summary>Whether an answer without a fault has this value.</summary>
    public bool Contains(string? value) => Array.Exists(_usual[0], cell => cell.New == value);

    /// <summary>Whether an answer without a fault has this new value.</summary>
    public bool Issues(string? value) => Array.Exists(_usual[0], cell => IsIssued(cell) && cell.New == value);

    /// <summary>Pairs the members of two answers, except those of lists.</summary>
    public IEnumerable<(Cell First, Cell Second)> Pair(AnswerContent first, AnswerContent second) =>
        from one in Read(first) join other in Read(second) on one.Name equals other.Path select (one, other);

    public static bool IsIssued(Cell cell) => cell.Mask != Mask.None && Values.TimeOf(cell.New) is null;

    private static IEnumerable<Cell> CellsOf(AnswerContent answer) =>
    [
        .. Documents.Compare(Location, null, answer.Location),
        .. from line in answer.Messages?.Split('\n') ?? [] let parts = line.Split('=', 2) select new Cell(parts[0], null, parts[1]),
        .. Documents.Compare(Body, null, answer.Body),
    ];

    private static Cell[] Except(Cell[] cells, Cell[] others) =>
        [.. cells.ExceptBy(others.Select(static cell => (cell.Name, cell.Compared)), static cell => (cell.Name, cell.Compared))];

    private static AnswerChange Compare(Cell[] cells, Cell[] usual)
    {
        Cell[] added = Except(cells, usual), missing = Except(usual, cells);
        if (Array.Exists(added, static cell => cell.Name == cell.Path && bool.TryParse(cell.New, out _)))
        {
            return added.Length == 1 && missing.Length <= 1 ? AnswerChange.OtherFlag : AnswerChange.Refusal;
        }

        if (Array.Exists(added, static cell => Values.NumberOf(cell.New) is null))
        {
            return AnswerChange.OtherText;
        }

        bool isOpaque = Array.Exists(cells, static cell => cell is { Name: Body, Mask: Mask.All });
        return added is [] && missing is [] && !isOpaque ? AnswerChange.Usual : AnswerChange.OtherData;
    }

    // A form reports a failure by another page, or by another message on the usual one. /Orders/8 in place of /Orders/7 is neither.
    private bool HasNewMessage(Cell[] cells, bool isRedirection)
    {
        return Array.TrueForAll(_usual, usual => Except(MessagesIn(cells), MessagesIn(usual)) is not []);

        Cell[] MessagesIn(Cell[] all) =>
        [
            .. from cell in all
               where cell.Name == Location ? isRedirection : !cell.Name.StartsWith(Body, StringComparison.Ordinal)
               select new Cell(cell.Name, null, cell.Mask == Mask.All ? null : string.Join(' ', WordsOf(cell.New!))),
        ];

        // Keys, amounts and tokens have digits, or are long. A message may be inside JSON or HTML.
        static IEnumerable<string> WordsOf(string text) => text.Split(' ', '/', '?', '&', '=', '"', '<', '>')
            .Where(static word => word.Length < WordLengthMax && !word.Any(char.IsAsciiDigit));
    }

    private Cell[] Read(AnswerContent answer) =>
        [.. CellsOf(answer).Select(cell => cell with { Mask = _masks.At(cell.Name) ?? Mask.Times })];
}
