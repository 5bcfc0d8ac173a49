using System.Collections.Immutable;
using System.Text;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>
/// Takes two nodes and an edge through the routes that no other workload uses. Each request may go to a different member and must see all
/// earlier ones. After a write with an unknown outcome, the check starts over with new elements. Survives reboots of its client.
/// </summary>
internal sealed class HttpRouteCheck(World world, string client, Func<HttpRequest, CancellationToken, Task<HttpReply>> ask)
{
    /// <summary>Each unfinished pass may leave an index, and a graph can have at most 64.</summary>
    private const int UnfinishedCommandPassesMax = 8;

    private const string RemoveLabel = """ "remove-label":{"node":"$0","label":"$name"}""";

    private const string IndexFile =
        """
        {"format":"simgraph-graph","version":1,"nodes":0,"edges":0,"indexes":1}
        {"index":"node","key":"k"}

        """;

    // $name is unique to each pass. $0, $1 and $2 are the ids of the created elements, and $index is the index of the last write.
    private static readonly ImmutableArray<Step> Steps =
    [
        new("POST /nodes", """{"labels":["$name"]}""", 201),
        new("POST /nodes", "{}", 201),
        new("POST /edges", """{"from":"$0","to":"$1","type":"$name"}""", 201),
        new("GET /edges?type=$name", "", 200, """{"edges":["$2"]}"""),
        new("GET /nodes/$0/traverse?depth=2", "", 200, """{"node":"$1","depth":1}"""),
        new("GET /nodes/$1/traverse?direction=in&type=$name&at-least=$index", "", 200, """{"node":"$0","depth":1}"""),
        new("GET /nodes/$1/neighbours?direction=in&type=$name&limit=1", "", 200, """[{"edge":"$2","type":"$name","node":"$0"}]"""),
        new("GET /nodes/$0/neighbours?after=$2", "", 200, """{"neighbours":[]}"""),
        new("PUT /nodes/$1/properties/k?acknowledgement=quorum", """{"int64s":[1,2]}""", 204),
        new("POST /query?at-least=$index", """{"nodes":"$1"}""", 200, """{"k":{"int64s":[1,2]}}"""),
        new("GET /nodes/$1?at-least=$index", "", 200, """{"k":{"int64s":[1,2]}}"""),
        new("GET /nodes/$1", "", 200, """{"k":{"int64s":[1,2]}}"""),
        new("DELETE /nodes/$1/properties/k?acknowledgement=default", "", 204),
        new("POST /query", """{"nodes":["$0","$1"]}""", 200, "\"properties\":{}}\n{\"end\":{\"results\":2,"),
        new("GET /nodes/$1", "", 200, "\"properties\":{}"),
        new("PUT /edges/$2/properties/k", """{"bytes":"AAH_"}""", 204),
        new("GET /edges/$2", "", 200, """{"k":{"bytes":"AAH/"}}"""),
        new("DELETE /edges/$2/properties/k", "", 204),
        new("GET /edges/$2", "", 200, "\"properties\":{}"),
        new("PUT /nodes/$1/labels/$name", "", 204),
        new("GET /labels", "", 200, "\"$name\":2"),
        new("GET /count?label=$name", "", 200, """{"nodes":2}"""),
        new("POST /commands", CompareAndSet("null", "1"), 200),
        new("POST /commands", CompareAndSet("null", "2"), 409),
        new("GET /nodes/$0", "", 200, """{"k":{"int64":1}}"""),
        new("POST /commands", CompareAndSet("1", "null"), 200),
        new("DELETE /nodes/$0/labels/$name", "", 204),
        new("GET /nodes/$0", "", 200, "\"labels\":[],\"properties\":{}"),
        new("DELETE /nodes/$1", "", 204),
        new("GET /edges/$2", "", 404),
        new("GET /count?label=$name", "", 200, """{"nodes":0}"""),
    ];

    // A similar pass using commands, with indexes and refusals. A refused command must apply none of its operations.
    private static readonly ImmutableArray<Step> CommandSteps =
    [
        new("POST /nodes", """{"labels":["$name"],"properties":{"$name":"$name a","n":9223372036854775807}}""", 201),
        new("POST /nodes", """{"labels":["$name"],"properties":{"$name":"$name b","n":9223372036854775807}}""", 201),
        new("POST /edges", """{"from":"$0","to":"$1","type":"t","properties":{"old":1}}""", 201),
        new("GET /nodes?label=$name&limit=1", "", 200, """{"nodes":["$0"],"next":"""),
        Command(422, "overflow", RemoveLabel, """ "increment-node-property":{"node":"$0","key":"n","by":1}"""),
        Command(422, "wrong-type", RemoveLabel, """ "increment-node-property":{"node":"$0","key":"$name","by":1}"""),
        Command(400, "operation 1", RemoveLabel, """ "rename-node":{}"""),
        new("GET /nodes?label=$name", "", 200, """{"nodes":["$0","$1"]}"""),
        Command(
            200, "", """ "set-edge-property":{"edge":"$2","key":"$name","value":"x"}""",
            """ "remove-edge-property":{"edge":"$2","key":"old"}""", """ "remove-node-property":{"node":"$0","key":"n"}""",
            RemoveLabel, """ "add-label":{"node":"$0","label":"other"}"""),
        new("GET /edges/$2", "", 200, """properties":{"$name":{"text":"x"}}"""),
        new("GET /nodes/$0", "", 200, """["other"],"properties":{"$name":{"text":"$name a"}}"""),
        Command(200, "", """ "define-index":{"of":"edges","key":"$name"}"""),
        new("GET /indexes", "", 200, """{"of":"edges","key":"$name","entries":1,"finished":true}"""),
        new("GET /edges?property=$name&is=x", "", 200, """{"edges":["$2"]}"""),
        Command(200, "", """ "drop-index":{"of":"edges","key":"$name"}"""),
        Command(200, "", """ "define-index":{"of":"nodes","key":"$name"}"""),
        Command(409, "index-exists", """ "define-index":{"of":"nodes","key":"$name"}"""),
        Command(
            409, "not-unique", """ "set-node-property":{"node":"$1","key":"$name","value":"$name a"}""",
            """ "upsert-node":{"key":"$name","value":"$name a"}"""),
        new("GET /nodes?property=$name&is=$name+b", "", 200, """{"nodes":["$1"]}"""),
        new("GET /nodes?property=$name&prefix=$name+", "", 200, """{"nodes":["$0","$1"]}"""),
        Command(200, "", """ "delete-edge":{"edge":"$2"}""", """ "delete-node":{"node":"$1"}"""),
        new("GET /nodes?property=$name&prefix=$name+", "", 200, """{"nodes":["$0"]}"""),
        Command(200, "", """ "drop-index":{"of":"nodes","key":"$name"}"""),
        new("GET /nodes?property=$name&is=1", "", 422, "no-such-index"),
    ];

    // These responses depend on no earlier request. All clients import the same files, sometimes concurrently.
    private static readonly ImmutableArray<Step> Independent =
    [
        new("GET /health/ready", "", 200, "\"healthy\":true"),
        new("GET /audit/verification", "", 200, "\"sound\":true"),
        new("GET /labels?stale", "", 200, "\"labels\":{"),
        new("GET /status", "", 200, "\"followers\":["),
        new("GET /debug/tasks", "", 404, "not-counted"),
        new("OPTIONS /nodes", "", 204),
        new("POST /nodes?acknowledgement=all", "{}", 201),
        new("POST /nodes?acknowledgement=asynchronous", "{}", 202, "\"accepted\":"),
        new("GET /imports", "", 200, "\"imports\":["),
        new("POST /import?format=jsonl", IndexFile, 200, "\"nodes\":0,"),
        new("POST /import?format=csv", ":ID,:LABEL,b:boolean,t:string[]\n1,shared,true,x;y\n", 200, "\"nodes\":1,"),
        new("POST /import?format=csv&label=shared", "name;price (EUR, net)\na;1,5\n", 200, "\"nodes\":1,"),
        new("POST /import?format=csv", ":ID\n1\n1\n", 422, "is duplicated"),
        new("PATCH /nodes", "", 405, "GET, HEAD, OPTIONS, POST"),
        new("POST /nodes", """{"labels":5}""", 400, "not an array of texts"),
        new("POST /nodes", "[]", 400, "not an array"),
        new("POST /nodes", """{"labels":[],}""", 400, "line 1, byte 14"),
        new("POST /nodes", """{"labels":["ä"]}""", 400, "UTF-8"),
    ];

    private readonly List<string> _created = [];
    private ImmutableArray<Step> _steps;
    private int _pass;
    private int _next;
    private ulong _written;
    private int _unfinishedCommandPasses;

    public async Task StepAsync(Random random, CancellationToken stop)
    {
        if (random.Next(4) == 0)
        {
            await SendAsync(Independent[random.Next(Independent.Length)], stop);
            return;
        }

        // Take several steps at a time; otherwise few passes would finish.
        for (int i = 0; i < 4; i++)
        {
            await ContinuePassAsync(random, stop);
        }
    }

    private async Task ContinuePassAsync(Random random, CancellationToken stop)
    {
        // If the client crashes during the request, its next boot begins a new pass.
        (int position, _next) = (_next, 0);
        if (position == 0)
        {
            _pass++;
            _steps = random.Next(2) == 0 || _unfinishedCommandPasses == UnfinishedCommandPassesMax ? Steps : CommandSteps;
            _unfinishedCommandPasses += _steps == CommandSteps ? 1 : 0;
            _created.Clear();
        }

        Step step = _steps[position];
        HttpReply reply = await SendAsync(step, stop);
        if (!IsAnswer(step, reply))
        {
            _next = step.IsRead || (reply.Status != step.Status && !reply.MayBeApplied) ? position : 0;
            return;
        }

        if (!step.IsRead && reply.Status < 300)
        {
            NoteIndex(step, reply);
        }

        if (reply.Status == 201)
        {
            _created.Add(reply.Json.EnumerateObject().Single().Value.GetString()!);
        }

        _next = (position + 1) % _steps.Length;
        if (_next == 0)
        {
            _unfinishedCommandPasses -= _steps == CommandSteps ? 1 : 0;
            world.Count("http.route-passes");
        }
    }

    private void NoteIndex(Step step, HttpReply reply)
    {
        if (reply.Index <= _written)
        {
            world.Fail(
                ViolationClass.Safety, "http.index-of-write",
                $"{client}: {Fill(step.Request)} returned the index {reply.Index}, after a write that returned {_written}");
        }

        _written = reply.Index;
    }

    private static Step Command(int status, string content, params string[] operations) =>
        new("POST /commands", """{"operations":[{""" + string.Join("},{", operations) + "}]}", status, content);

    private static string CompareAndSet(string expected, string value) =>
        $$"""{"operations":[{"compare-and-set-node-property":{"node":"$0","key":"k","expected":{{expected}},"value":{{value}} } }]}""";

    private static bool IsAnswer(Step step, HttpReply reply) =>
        !reply.IsCausedByFault && (!step.IsStream || reply.Status != 200 || reply.Lines[^1].TryGetProperty("end", out _));

    private async Task<HttpReply> SendAsync(Step step, CancellationToken stop)
    {
        string[] words = Fill(step.Request).Split(' ');

        // Latin-1 equals UTF-8 for every body except the one that must be refused.
        var request = new HttpRequest(words[0], words[1], Fill(step.Body))
        {
            Encoding = Encoding.Latin1,
            Token = HttpTokens.TokenOf(client, "operate"),
        };
        HttpReply reply = await ask(request, stop);
        string expected = Fill(step.Content);

        // The leader answers an asynchronous write early only if it can check the session. While its state is busy, or does not expect
        // this request, it answers with the outcome.
        bool isExpected = (step.Status, reply.Status) is (202, 201)
            || (reply.Status == step.Status && reply.Text.Contains(expected, StringComparison.Ordinal));
        if (IsAnswer(step, reply) && !isExpected)
        {
            world.Fail(
                ViolationClass.Safety, "http.route-differs",
                $"{client}: {Fill(step.Request)} {request.Body} gave {reply.Status} {reply.Text}; expected {step.Status} {expected}");
        }

        return reply;
    }

    private string Fill(string template)
    {
        StringBuilder text = new StringBuilder(template).Replace("$name", $"{client}-pass-{_pass}");
        foreach ((int number, string id) in _created.Index())
        {
            text.Replace($"${number}", id);
        }

        return text.Replace("$index", $"{_written}").ToString();
    }

    /// <summary>A request, its expected status, and text that the response must contain.</summary>
    private sealed record Step(string Request, string Body, int Status, string Content = "")
    {
        public bool IsStream => HttpRequest.RouteOf(Request) is "query" or "traverse";

        public bool IsRead => IsStream || Request.StartsWith("GET", StringComparison.Ordinal);
    }
}
