using FsCheck;
using FsCheck.Fluent;
using FsCheck.Xunit;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Judging;
using Xunit;
using static SimGraph.Tests.Rules.Judging.JudgedRequest;

namespace SimGraph.Tests.Rules.Judging;

/// <summary>A generated request makes up to three writes, and a trial applies each of them never, once or twice.</summary>
[Properties(MaxTest = 1000)]
public sealed class SchemaProperties
{
    private static readonly Schema Plain = new(["t0", "t1", "t2"], ["c0", "c1", "c2"], "r");

    private static readonly string[] Names =
    [
        "audit_log", "quiz_attempts", "work_logs", "cache", "errors", "tokens", "password", "failed_attempts", "retry_count", "version",
        "lease_balance", "status", "estado", "amount", "updated_at", "user_id", "graphql", "Protokoll",
        "token", "kod", "secret", "concurrency_stamp", "search", "заказы",
    ];

    private enum Write
    {
        Add,
        Append,
        AddInDocument,
        Set,
        InsertAmount,
        InsertText,
        SpendCode,
        Post,
    }

    private static Gen<Case> Cases =>
        from count in Gen.Choose(1, 3)
        from writes in Gen.Elements(Enum.GetValues<Write>()).ArrayOf(count)
        from times in Gen.Choose(0, 2).ArrayOf(count)
        from status in Gen.Elements("200", "500", "200/200", "200/409")
        from refusesSecond in Gen.Elements(false, true)
        select new Case(writes, times, status) { RefusesSecond = refusesSecond };

    private static Gen<Schema> Renamings =>
        from tables in Gen.Shuffle(Names)
        from columns in Gen.Shuffle(Names)
        from route in Gen.Elements(Names)
        select new Schema(tables, columns, route);

    [Property]
    public Property A_success_is_sound_only_with_each_write_once() => Prop.ForAll(Cases.ToArbitrary(), static trial =>
    {
        bool isRight = trial.Writes.Zip(trial.Times).All(static one => one is (_, 1) or (Write.Set or Write.SpendCode, 2));
        Assert.Equal(isRight, Plain.Judge(trial with { Status = "200" }) is null);
    });

    [Property]
    public Property No_name_in_rows_statements_or_paths_changes_a_verdict() =>
        Prop.ForAll(Cases.ToArbitrary(), Renamings.ToArbitrary(), static (trial, schema) =>
        {
            RequestVerdict? plain = Plain.Judge(trial), renamed = schema.Judge(trial);
            Assert.Equal((plain?.Rule, plain?.Gravity), (renamed?.Rule, renamed?.Gravity));
            Assert.Equal(plain?.Doubts, renamed?.Doubts);
        });

    [Property(MaxTest = 5000), Slow]
    public Property No_name_changes_a_verdict_in_a_larger_sample() => No_name_in_rows_statements_or_paths_changes_a_verdict();

    [Theory]
    [InlineData("token")]
    [InlineData("kod")]
    public void The_generated_statements_reach_the_rule_about_codes(string column)
    {
        var reset = new Case([Write.SpendCode, Write.Set], [1, 1], "200/200") { RefusesSecond = true };

        Assert.Equal("double-use", (Plain with { Columns = [column, "c1"] }).Judge(reset)?.Rule.Name);
    }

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
        public bool RefusesSecond { get; init; }

        public override string ToString() => $"{Status} {RefusesSecond} {string.Join(' ', Writes.Zip(Times))}";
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
                Twice = Sequence(),
                TwiceAgain = Sequence(),
                IsAnonymous = true,
                Calls = [.. trial.Writes.SelectMany(Statements).Select(CallOf)],
            };
            string first = Outcome(trial.Status, index => trial.Times[index]);
            string? retry = trial.Status == "500" ? Outcome("200", index => trial.Times[index] + 1) : null;
            return request.Judge.Judge(trial.Status.Contains('/') ? Overlap(first) : Trial(first, retry));

            string Sequence() => trial.RefusesSecond ? Outcome("409", static _ => 1) : Outcome("200", static _ => 2);

            string Outcome(string status, Func<int, int> times)
            {
                second++;
                return string.Join(
                    ' ', trial.Writes.SelectMany((write, index) => Rows(write, index, times(index), second)).Prepend(status));
            }
        }

        // The text hides the values of a statement that mentions a secret, as the decoders of the servers do.
        private static ObservedCall CallOf(string sql) =>
            Call(SqlText.ShapeOf(sql)) with { Text = new SqlSecrets(sql).Text, Statements = SqlStatement.AllIn(sql) };

        private string[] Statements(Write write, int index)
        {
            (string table, string column) = (Tables[index], Columns[index]);
            return write switch
            {
                Write.Post => [],
                Write.InsertAmount or Write.InsertText => [$"INSERT INTO {table} ({column}) VALUES ('a')"],
                Write.SpendCode => [$"SELECT id FROM {table} WHERE {column} = 'q7x2k9' AND used = 0", $"UPDATE {table} SET used = 1"],
                _ => [$"SELECT {column} FROM {table} WHERE id = 1", $"UPDATE {table} SET {column} = 'a' WHERE id = 1"],
            };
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
                Write.SpendCode => $"{table}#1:used=f>t,{column}==q7x2k9",
                Write.Post => $"/{table}:{Padding}a",
                Write.InsertAmount => $"+{table}:{column}=180{inserted}",
                _ => $"+{table}:{column}={Padding}a{inserted}",
            };
            return Enumerable.Repeat(row, row is ['+' or '/', ..] ? times : Math.Min(times, 1));
        }
    }
}
