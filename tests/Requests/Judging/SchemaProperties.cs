using FsCheck;
using FsCheck.Fluent;
using FsCheck.Xunit;
using SimGraph.Hosting.Requests.Judging;
using SimGraph.Hosting.Requests.Trials;
using Xunit;
using static SimGraph.Tests.Requests.Judging.JudgedRequest;

namespace SimGraph.Tests.Requests.Judging;

/// <summary>A generated request makes up to three writes, and a trial applies each of them never, once or twice.</summary>
[Properties(MaxTest = 1000, Replay = "67,45")]
public sealed class SchemaProperties
{
    private static readonly Schema Plain = new(["t0", "t1", "t2"], ["c0", "c1", "c2"], "r");

    private static readonly string[] Names =
    [
        "audit_log", "quiz_attempts", "work_logs", "cache", "errors", "tokens", "password", "failed_attempts", "retry_count", "version",
        "lease_balance", "status", "estado", "amount", "updated_at", "user_id", "graphql", "Protokoll", "заказы",
    ];

    private enum Write
    {
        Add,
        Append,
        AddInDocument,
        Set,
        InsertAmount,
        InsertText,
    }

    private static Gen<Case> Cases =>
        from count in Gen.Choose(1, 3)
        from writes in Gen.Elements(Enum.GetValues<Write>()).ArrayOf(count)
        from times in Gen.Choose(0, 2).ArrayOf(count)
        from status in Gen.Elements("200", "500", "200/200", "200/409")
        select new Case(writes, times, status);

    private static Gen<Schema> Renamings =>
        from tables in Gen.Shuffle(Names)
        from columns in Gen.Shuffle(Names)
        from route in Gen.Elements(Names)
        select new Schema(tables, columns, route);

    [Property]
    public Property A_success_is_sound_only_with_each_write_once() => Prop.ForAll(Cases.ToArbitrary(), static trial =>
    {
        bool isRight = trial.Writes.Zip(trial.Times).All(static one => one is (_, 1) or (Write.Set, 2));
        Assert.Equal(isRight, Plain.Judge(trial with { Status = "200" }) is null);
    });

    [Property]
    public Property A_name_at_most_lowers_an_error_and_says_so() =>
        Prop.ForAll(Cases.ToArbitrary(), Renamings.ToArbitrary(), static (trial, schema) =>
        {
            RequestVerdict? plain = Plain.Judge(trial), renamed = schema.Judge(trial);
            bool isLowered = renamed is { IsError: false } && renamed.Explanation.Contains("because of the name", StringComparison.Ordinal);
            Assert.Equal((plain?.Rule, plain?.IsError), (renamed?.Rule, isLowered ? true : renamed?.IsError));
        });

    [Property]
    public Property Padding_and_timestamps_change_no_verdict() =>
        Prop.ForAll(Cases.ToArbitrary(), Gen.Elements(0, 30, 1100, 5000).ToArbitrary(), Stamps(), static (trial, padding, stamp) =>
        {
            RequestVerdict? plain = Plain.Judge(trial);
            RequestVerdict? changed = (Plain with { Padding = new string('x', padding), Stamp = stamp }).Judge(trial);
            Assert.Equal((plain?.Rule, plain?.IsError), (changed?.Rule, changed?.IsError));
        });

    // None, in an empty column, over an earlier time, and in seconds since 1970.
    private static Arbitrary<string> Stamps() =>
        Gen.Elements(string.Empty, $"{Now}:00:0", $"2020-01-01T00:00:00>{Now}:00:0", "1600000000>189349200").ToArbitrary();

    private sealed record Case(Write[] Writes, int[] Times, string Status)
    {
        public override string ToString() => $"{Status} {string.Join(' ', Writes.Zip(Times))}";
    }

    private sealed record Schema(string[] Tables, string[] Columns, string Route)
    {
        public string Padding { get; init; } = string.Empty;

        /// <summary>The change of a further column, without its last digit.</summary>
        public string Stamp { get; init; } = string.Empty;

        public RequestVerdict? Judge(Case trial)
        {
            int second = 0;
            var request = new JudgedRequest(Outcome("200", static _ => 1))
            {
                Route = $"POST /{Route}",
                Again = Outcome("200", static _ => 1),
                Twice = Outcome("200", static _ => 2),
                TwiceAgain = Outcome("200", static _ => 2),
            };
            string first = Outcome(trial.Status, index => trial.Times[index]);
            string? retry = trial.Status == "500" ? Outcome("200", index => trial.Times[index] + 1) : null;
            return request.Judge.Judge(trial.Status.Contains('/') ? Trial(first, kind: new OverlapTrial()) : Trial(first, retry));

            string Outcome(string status, Func<int, int> times)
            {
                second++;
                return string.Join(
                    ' ', trial.Writes.SelectMany((write, index) => Rows(write, index, times(index), second)).Prepend(status));
            }
        }

        private IEnumerable<string> Rows(Write write, int index, int times, int second)
        {
            (string table, string column) = (Tables[index], Columns[index]);
            string now = $"{Stamp.Split('>')[^1]}{second}";
            (string updated, string inserted, string member) =
                Stamp is [] ? default : ($",at={Stamp}{second}", $",at={now}", $";'at':'{now}'");
            string row = write switch
            {
                Write.Add => $"{table}#1:{column}=500000>{500000 + times}{updated}",
                Write.Append => $"{table}#1:{column}={Padding}a>{Padding}a{new string('b', times)}{updated}",
                Write.AddInDocument => $"{table}#1:d={{'a':'{Padding}';'{column}':0}}>{{'a':'{Padding}';'{column}':{times}{member}}}",
                Write.Set => $"{table}#1:{column}={Padding}open>{Padding}failed{updated}",
                Write.InsertAmount => $"+{table}:{column}=180{inserted}",
                _ => $"+{table}:{column}={Padding}a{inserted}",
            };
            return Enumerable.Repeat(row, row is ['+', ..] ? times : Math.Min(times, 1));
        }
    }
}
