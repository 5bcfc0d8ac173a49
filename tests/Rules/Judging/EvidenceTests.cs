using SimGraph.Rules.Calls;
using SimGraph.Rules.Judging;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;
using Xunit;
using static SimGraph.Tests.Rules.Judging.JudgedRequest;

namespace SimGraph.Tests.Rules.Judging;

/// <summary>Executions decide what a value, an answer or a write after a failure means.</summary>
public sealed class EvidenceTests
{
    private const string One = "stock#1:count=50>49", Two = "stock#1:count=50>48";

    [Theory]
    [InlineData("lost-write", "200 ~{'ok':true;'id':9}")]
    [InlineData("lost-write? reported-failure", "200 ~{'ok':true}")]
    [InlineData("lost-write? reported-failure", "200 ~fallido")]
    [InlineData("sound", "200 ~{'ok':false}")]
    [InlineData("partial-write", $"200 ~{{'ok':false}} {One}")]
    public void The_body_of_an_answer_may_report_a_failure(string verdict, string first)
    {
        var request = new JudgedRequest($"200 ~{{'ok':true;'id':1}} {One} +a") { Again = $"200 ~{{'ok':true;'id':2}} {One} +a" };

        Assert.Equal(verdict, request.VerdictOf(Trial(first)));
    }

    [Theory]
    [InlineData("lost-update", "true", "true")]
    [InlineData("sound", "true", "false")]
    [InlineData("lost-update? reported-failure", "true", "besetzt")]
    [InlineData("lost-update", "false", "false")]
    public void The_body_of_an_answer_may_refuse_an_overlap(string verdict, string inSequence, string inOverlap)
    {
        var request = new JudgedRequest($"200 ~true {One}") { Twice = $"200 ~{inSequence} {Two}" };

        Assert.Equal(verdict, request.VerdictOf(Overlap($"200/200 ~true ~{inOverlap} {One}")));
    }

    [Theory]
    [InlineData("sound", "INSERT INTO pagos", "+pagos:estado=fallido")]
    [InlineData("partial-write? log-table", "ROLLBACK", "+pagos:estado=fallido")]
    [InlineData("partial-write", "INSERT INTO pagos", $"+pagos:estado=fallido {One}")]
    [InlineData("partial-write", "UPDATE stock", "stock#1:count=50>51")]
    public void An_error_handler_may_note_the_failure_but_must_keep_amounts(string verdict, string afterFault, string remains)
    {
        var request = new JudgedRequest($"200 +pagos:estado=ok {One}");

        Assert.Equal(verdict, request.VerdictOf(At(Trial($"503 {remains}"), Call("POST /bank", ServerRole.Service), Call(afterFault))));
    }

    [Theory]
    [InlineData("2040-01-01T00:00:00", "2040-01-31T00:00:00", "2040-01-31T00:00:00", "2040-03-01T00:00:00")]
    [InlineData("2020-01-01T00:00:00", "2030-01-31T10:00:00", "2030-01-31T10:00:01", "2030-03-02T10:00:05")]
    [InlineData("a", "a|10:00:00", "a|10:00:01", "a|10:00:05|10:00:06")]
    [InlineData("{'n':[]}", "{'n':[7];'r':'x'}", "{'r':'y';'n':[7]}", "{'n':[7;7];'r':'z'}")]
    [InlineData(@"\x5b315d", @"\x5b322c315d", @"\x5b322c315d", @"\x5b332c315d")]
    public void A_time_a_text_or_a_document_can_be_changed_twice(string old, string once, string again, string twice)
    {
        string change = $"200 t#1:c={old}>";
        var request = new JudgedRequest(change + once) { Again = change + again, Twice = change + twice };

        Assert.Equal("sound", request.VerdictOf(Trial(change + again)));
        Assert.StartsWith("double-update", request.VerdictOf(Trial(change + twice)), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("duplicate-call? lookup-call", "/api", "{'query':'{a}'}")]
    [InlineData("duplicate-call", "/graphql", "{'query':'mutation{a}'}")]
    [InlineData("duplicate-call? lookup-call", "/connect", "scope=a&grant_type=client_credentials")]
    [InlineData("duplicate-call", "/token", "grant_type=refresh_token")]
    [InlineData("duplicate-call", "/search", "{'a':1}")]
    public void The_protocol_of_a_call_may_show_a_lookup_but_its_path_does_not(string verdict, string path, string body) =>
        Assert.Equal(verdict, new JudgedRequest($"200 {path}:{body}").VerdictOf(Trial($"200 {path}:{body} {path}:{body}")));

    [Fact]
    public void A_message_with_another_body_is_another_effect() =>
        Assert.Contains("body.n = 0", new JudgedRequest("200 @paid:{'n':5}").Judge.Judge(Trial("200 @paid:{'n':0}"))!.Explanation);

    [Fact]
    public void A_row_whose_key_another_row_has_is_no_log()
    {
        var request = new JudgedRequest("200 +carts#1 +lines:cart=1") { Again = "200 +carts#2 +lines:cart=2" };

        Assert.Equal("partial-write", request.VerdictOf(Trial("500 +carts#3", "200 +carts#3 +carts#4 +lines:cart=4")));
    }

    [Fact]
    public void A_retry_shows_that_the_mark_against_a_second_request_is_missing()
    {
        var request = new JudgedRequest($"200 {One}") { Twice = $"409 {One}" };

        Assert.Equal("sound", request.VerdictOf(Trial($"500 {One}", $"409 {One}")));
        Assert.Equal("partial-write", request.VerdictOf(Trial($"500 {One}", $"200 {Two}")));
    }

    [Theory]
    [InlineData("users#1:password=sesame>hunter2")]
    [InlineData("+users:data={'apiKey':'hunter2'}")]
    [InlineData("+users:url=pg://u:hunter2@db")]
    [InlineData("+api_keys:value=hunter2")]
    [InlineData("settings#smtp_password:value=a>hunter2")]
    [InlineData("+settings:name=smtp_password,value=hunter2")]
    public void A_secret_is_compared_but_not_shown(string change)
    {
        RequestVerdict? verdict = new JudgedRequest($"200 {change}").Judge.Judge(Trial($"200 {change.Replace('2', '3')}"));

        Assert.NotNull(verdict);
        Assert.DoesNotContain("hunter", verdict.Explanation, StringComparison.Ordinal);
    }

    [Fact]
    public void A_heartbeat_hides_only_its_own_column()
    {
        IdleChange[] idle = IdleChange.In(Trial("200 nodes#1:beat=1>2 +pings").First);

        RequestOutcome rest = IdleChange.Remove(idle, Trial("200 nodes#1:beat=1>9,load=1>2 +pings").First);

        Assert.Equal("load", Assert.Single(Assert.Single(rest.Rows).Columns).Name);
    }

    [Theory]
    [InlineData("duplicate-call? lookup-call", "{'lat':50.06}")]
    [InlineData("duplicate-call? lookup-call", "['a';'b']")]
    [InlineData("duplicate-call", "{'fee':0.30;'id':'r1'}")]
    [InlineData("duplicate-call", "{'sum':9.50;'ok':true}")]
    public void The_result_of_a_call_may_show_a_lookup(string verdict, string result)
    {
        string call = $"/x:{{'sum':9.5}}>{result}", once = $"200 +t:a=50.06,b=r1 {call}";

        Assert.Equal(verdict, new JudgedRequest(once).VerdictOf(Trial($"{once} {call}")));
    }

    [Theory]
    [InlineData("fallback-value? stored-failure", "GET /register")]
    [InlineData("sound", "POST /bank")]
    public void A_failed_read_is_not_stored(string verdict, string call)
    {
        TrialResult trial = At(Trial("200 ~false t#1:valid=f"), Call(call, ServerRole.Service), Call("UPDATE t"));

        Assert.Equal(verdict, new JudgedRequest("200 ~true t#1:valid=t").VerdictOf(trial));
    }

    [Theory]
    [InlineData("partial-write", "UPDATE stock")]
    [InlineData("partial-write? compensation", "COMMIT")]
    public void A_refund_does_not_cancel_a_call_that_has_arrived(string verdict, string afterFault)
    {
        const string Remains = "+pagos:estado=fallido /bank";
        TrialResult trial = At(
            Trial($"502 {Remains}", $"409 {Remains}"), Call("POST /bank", ServerRole.Service), Call("UPDATE pagos"), Call(afterFault));

        Assert.Equal(verdict, new JudgedRequest($"200 +pagos:estado=ok {One} /bank").VerdictOf(trial));
    }

    [Theory]
    [InlineData("lost-write? optional-timestamp", "SELECT 1 FROM t")]
    [InlineData("lost-write", "SELECT 1 FROM t WHERE t.\"At\" IS NULL")]
    public void A_missing_timestamp_is_an_error_if_a_condition_tests_it(string verdict, string query)
    {
        var request = new JudgedRequest($"200 {One} t#1:At={Now}:00:00") { Again = $"200 {One} t#1:At={Now}:00:01", Calls = [Call(query)] };

        Assert.Equal(verdict, request.VerdictOf(Trial($"200 {One}")));
    }

    [Fact]
    public void A_failed_replacement_keeps_the_old_row() =>
        Assert.Equal("partial-write", new JudgedRequest($"200 {One}").VerdictOf(Trial("500 -stock#1", $"200 {One}")));

    [Theory]
    [InlineData("sound", "200/200", "13:58:00")]
    [InlineData("lost-update", "200/200", "12:00:09")]
    [InlineData("sound", "200", "11:58:00")]
    [InlineData("double-update", "200", "14:00:09")]
    public void A_deadline_of_today_is_compared_by_its_distance(string verdict, string status, string time)
    {
        const string Until = "t#1:c=2020-01-01T00:00:00>2030-01-01T";
        var request = new JudgedRequest($"200 {Until}12:00:00") { Again = $"200 {Until}12:00:01", Twice = $"200 {Until}14:00:01" };

        Assert.Equal(verdict, request.VerdictOf(Trial($"{status} {Until}{time}", kind: status == "200" ? null : new OverlapTrial())));
    }

    [Fact]
    public void A_replaced_time_counts_if_it_is_the_whole_effect_or_a_lease()
    {
        const string Touch = $"t#1:c=2020-01-01T00:00:00>{Now}";

        Assert.Equal("lost-write", new JudgedRequest($"200 {Touch}:00:00") { Again = $"200 {Touch}:00:01" }.VerdictOf(Trial("200")));
        Assert.Equal(
            "partial-write? lock-expires", new JudgedRequest($"200 {One}").VerdictOf(Trial($"500 {Touch}:05:00", $"409 {Touch}:05:00")));
    }

    [Theory]
    [InlineData("lost-write", $"200 ~49 {One}", "200 ~50")]
    [InlineData("lost-write? reported-failure", $"200 ~200 {One}", "200 ~500")]
    [InlineData("fallback-value? tolerated-answer", "200 ~['nuts']", "200 ~[]")]
    [InlineData("partial-write? reported-failure", "200 ~[true;true] +t:n=5 +t:n=6", "200 ~[true;false] +t:n=5")]
    public void An_answer_may_hide_a_failure_or_report_a_part(string verdict, string once, string first) =>
        Assert.Equal(verdict, new JudgedRequest(once).VerdictOf(At(Trial(first), Call("SELECT f()"))));

    [Theory]
    [InlineData("conflicting-answers? tolerated-answer", "~8 t#1:n=7>8", null, "200 ~9 t#1:n=7>9", "~9 ~9 t#1:n=7>9")]
    [InlineData("sound", "~8 t#1:n=7>8", null, "200 ~9 t#1:n=7>9", "~9 ~8 t#1:n=7>9")]
    [InlineData("conflicting-answers? tolerated-answer", "~a t#1:c=a", "~b t#1:c=b", "200 ~b t#1:c=b", "~c ~d t#1:c=d")]
    [InlineData("double-use", "~a -links#1", "~b -links#1", "404 -links#1", "~c ~d -links#1")]
    [InlineData("unhandled-conflict? tolerated-answer", "~a -links#1", "~b -links#1", "404 ~e -links#1", "~c ~d -links#1")]
    [InlineData("write-skew? valid-alternative", "t#1:ms=99>0", null, "200 t#1:ms=99>0", "t#1:ms=99>5")]
    public void An_overlap_is_compared_with_both_answers(string verdict, string once, string? again, string twice, string overlap)
    {
        var request = new JudgedRequest($"200 {once}") { Again = $"200 {again ?? once}", Twice = twice, Calls = [Call("UPDATE t")] };

        Assert.Equal(verdict, request.VerdictOf(Overlap($"200/200 {overlap}")));
    }

    [Fact]
    public void A_reference_to_an_existing_row_is_never_generated()
    {
        var request = new JudgedRequest($"200 {Row(2, 1)}") { Twice = $"200 {Row(3, 1)} {Row(4, 3)}" };
        request = request with { TwiceAgain = $"200 {Row(5, 1)} {Row(6, 5)}" };

        Assert.Equal("sound", request.VerdictOf(Trial($"200/200 {Row(7, 1)} {Row(8, 7)}", kind: new OverlapTrial())));
        Assert.Equal("duplicate-row", request.VerdictOf(Trial($"200/200 {Row(7, 1)} {Row(8, 1)}", kind: new OverlapTrial())));

        static string Row(int id, int parent) => $"+t#{id}:id={id},parent={parent}";
    }

    [Fact]
    public void A_shortened_row_shows_the_column_that_differs() =>
        Assert.Contains("z 1 → 2", new JudgedRequest("200 t#1:a=1,b=1,c=1,z=1>2").Judge.Judge(Trial("200 t#1:a=1,b=1,c=1"))!.Explanation);

    [Theory]
    [InlineData("lost-write? later-cleanup", "DELETE FROM t WHERE c < now()")]
    [InlineData("lost-write", "DELETE FROM t WHERE id = ?")]
    public void A_deletion_by_age_can_be_made_up(string verdict, string statement) =>
        Assert.Equal(verdict, new JudgedRequest($"200 {One} -t#1:c=2020-01-01>") { Calls = [Call(statement)] }
            .VerdictOf(Trial($"200 {One}")));

    [Theory]
    [InlineData("double-use", true, "c = ?", "t#1:used=f>t,c==q7x2k9 u#1:role=a>b")]
    [InlineData("double-use", true, "c = ?", "t#1:used=f>t,c==482913 u#1:role=a>b")]
    [InlineData("double-use", true, "c = ? AND state = ?", "t#1:state=open>used,c==q7x2k9 u#1:role=a>b")]
    [InlineData("unhandled-conflict? tolerated-answer", true, "c = ?", "t#1:used=f>t,c==hello-world u#1:role=a>b")]
    [InlineData("double-use", true, "c = ?", "t#1:used=f>t,c==qXwRtZpK u#1:role=a>b")]
    [InlineData("double-use", true, "id = ? AND c = ?", "t#1:used=f>t,id==1,c==qXwRtZpKmNbVcLkJhGfD u#1:role=a>b")]
    [InlineData("unhandled-conflict? tolerated-answer", true, "c = ?", "t#1:used=f>t,c==NewYork u#1:role=a>b")]
    [InlineData("double-use", true, "c = ?", "-t#1:c=SUMMER> u#1:role=a>b")]
    [InlineData("double-use", true, "id = ? AND t.\"c\" = ?", "t#1:used=f>t,id==1,c==q7x2k9 u#1:role=a>b")]
    [InlineData("unhandled-conflict? tolerated-answer", true, "id = ? AND c = ?", "t#1:used=f>t,id==1,c==INVITATION u#1:role=a>b")]
    [InlineData("unhandled-conflict? tolerated-answer", true, "id = ?", "t#1:used=f>t,id==1,c==q7x2k9 u#1:role=a>b")]
    [InlineData("unhandled-conflict? tolerated-answer", true, "c = ?", "t#1:used=f>t,c==ada@example.org u#1:role=a>b")]
    [InlineData("unhandled-conflict? tolerated-answer", false, "c = ?", "t#1:used=f>t,c==q7x2k9 u#1:role=a>b")]
    [InlineData("unhandled-conflict? tolerated-answer", true, "c = ?", "t#1:used=f>t,c==q7x2k9")]
    [InlineData("unhandled-conflict? tolerated-answer", true, "c = ?", "t#1:state=open>paid,c==q7x2k9 u#1:role=a>b")]
    public void A_row_that_stands_in_for_a_user_is_a_token(string verdict, bool isAnonymous, string condition, string rows)
    {
        var request = new JudgedRequest($"200 {rows}") { Twice = $"409 {rows}", Calls = [Call($"SELECT * FROM t WHERE {condition}")] };

        Assert.Equal(verdict, (request with { IsAnonymous = isAnonymous }).VerdictOf(Overlap($"200/200 {rows}")));
    }

    [Fact]
    public void A_count_of_reads_is_minor_and_hides_no_wrong_answer()
    {
        var request = new JudgedRequest("200 t#1:n=10>11") { Route = "GET /package", Twice = "200 t#1:n=10>11" };

        Assert.True(request.Judge.Judge(Overlap("200/200 t#1:n=10>12"))!.IsMinor);
        Assert.Equal("unhandled-conflict? tolerated-answer", request.VerdictOf(Overlap("404/200 t#1:n=10>12")));
    }

    [Fact]
    public void A_log_with_the_status_and_a_key_is_one_warning_for_all_routes()
    {
        const string Rows = "u#12:name=a>b +t:status=200,of=12";
        var request = new JudgedRequest($"200 {Rows}") { Twice = $"200 {Rows}" };

        Assert.Equal("table t", request.Judge.Judge(Trial($"200/200 {Rows} +t:status=200,of=12", kind: new OverlapTrial()))!.Cause);
    }
}
