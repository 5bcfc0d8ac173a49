using System.Text;
using SimGraph.Rules.HttpFiles;
using Xunit;

namespace SimGraph.Tests.Rules.HttpFiles;

/// <summary>Plays files in the styles of the three editors. In the data, a vertical bar stands for a line break.</summary>
public sealed class HttpPlayerTests
{
    private const string Login = """
        {"token":"a+b","items":[{"id":7},{"id":10,"tag":"x.y"}],"a.b":1,"a":{"b":2},"next":"items?page=2","cursor":"a%3D","code":"/+"}
        """;

    private readonly ScriptedApplication _application = new(static request => request.Path == "/login"
        ? ScriptedApplication.Answer(request, 200, Login, "Location:/users/7", "Set-Cookie:s=1; path=/")
        : ScriptedApplication.Answer(request, 404, string.Empty));

    public HttpPlayerTests()
    {
        Add("http-client.env.json", """{"prod":{"a":"p"},"dev":{"a":"d","b":"public","v":{"provider":"x"}},"$shared":{"c":3},}""");
        Add("http-client.private.env.json", """{"dev":{"b":"private","s":"{{$shared c}}","key":"KEY","users":[{"id":5}]}}""");
        Add("../.env", "export TOKEN=\"dot\" # why\n# TOKEN=old\nA=1 # why\nB='a #b'\nC=a#b\nD=\"a\nb\"\nE=all");
        Add("../.env.dev", "E=dev\nF='C:\\logs\\'\nG='g'");
        Add("requests/body.json", """{"c":{{c}}}""");
        Add("requests/login.http", "# @name login\n# @no-cookie-jar\nPOST /login");
    }

    [Theory]
    [InlineData("@host = https://example.org:5001||GET {{host}}/a/ HTTP/1.1|Accept: x||###", "GET /a/ Accept:x")]
    [InlineData("// comment|http://192.0.2.1/a#part", "GET /a")]
    [InlineData("get {{unknownHost}}a|  ?b=1|  # &c=2|  &d={{ late }}|###|@late=4", "GET /a?b=1&d=4")]
    [InlineData("@a=1|GET /{{a}}|###|@a=2|GET /{{a}}", "GET /2")]
    [InlineData("GET /{{a}}/{{b}}/{{c}}/{{$dotenv TOKEN}}/{{$processEnv KEY}}", "GET /d/private/3/dot/from-process")]
    [InlineData("GET /{{$datetime 'YYYY-MM-DD' -1 d}}/{{$timestamp}}/{{$randomInt 5 6}}", "GET /2030-01-14/1894708800/5")]
    [InlineData("GET /a|F: {{$dotenv F}}{{$dotenv G}}", "GET /a F:C:\\logs\\g")]
    [InlineData("GET /a|Authorization: Basic ann pw", "GET /a Authorization:Basic YW5uOnB3")]
    [InlineData("POST /a|Content-Type: json||{|// why|}||# next", "POST /a Content-Type:json {\n}")]
    [InlineData("POST /a||< ./body.json", """POST /a {"c":3}""")]
    [InlineData("POST /a|Content-Type: x-www-form-urlencoded||a = 1 &|b = 2", "POST /a Content-Type:x-www-form-urlencoded a=1&b=2")]
    [InlineData("POST /a|Content-Type: multipart/x||--p||a|--p--", "POST /a Content-Type:multipart/x --p\r\n\r\na\r\n--p--")]
    [InlineData("# @name in|POST /login|###|@t={{in.response.body.token}}|GET /?t={{t}}|T: {{t}}", "GET /?t=a%2Bb T:a+b Cookie:s=1")]
    [InlineData("run ./login.http|###|GET {{login.response.headers.Location}}/{{login_1.response.body.$.items[0].id}}", "GET /users/7/7")]
    [InlineData("POST /login||> {%|client.global.set('id', response.body.items[0].id);|%}|###|GET /{{id}}", "GET /7 Cookie:s=1")]
    [InlineData("POST /a||{{$dotenv A}},{{$dotenv B}},{{$dotenv C}},{{$dotenv D}},{{$dotEnv E}}", "POST /a 1,a #b,a#b,a\nb,dev")]
    [InlineData("GET /{{s}}/{{$processEnv %key}}/{{users[0].id}}", "GET /3/from-process/5")]
    [InlineData("@api={{unknownHost}}/api|{{api}}/a|  HTTP/1.1|X-{{a}}: 1", "GET /api/a X-d:1")]
    [InlineData("POST /a||{{$datetime 'D.M.YY h:mm A a dd d [y] Z'}} {{$datetime 'D'}}", "POST /a 15.1.30 12:00 PM pm Tu 2 y +00:00 15")]
    [InlineData("POST /a||{{$datetime \"dd-MM-yyyy tt 'DAY'\"}}", "POST /a 15-01-2030 PM DAY")]
    [InlineData("POST /a|Accept: json||# Title|@a = b|> quote|@x = y||# next", "POST /a Accept:json # Title\n@a = b\n> quote\n@x = y")]
    [InlineData("POST /a|Content-Type: text/markdown||# Title", "POST /a Content-Type:text/markdown # Title")]
    [InlineData("POST /a||text {{x}}||@x = y", "POST /a text y")]
    [InlineData("GET /a||# next|@x = y", "GET /a")]
    [InlineData("POST /a|Content-Type: x-www-form-urlencoded||a=1|# &b=2|&c=3", "POST /a Content-Type:x-www-form-urlencoded a=1&c=3")]
    [InlineData("run login.http|GET {{host}}/v1/{{login.response.body.next}}", "GET /v1/items?page=2")]
    [InlineData("run login.http|GET {{login.response.body.next}}", "GET /items?page=2")]
    [InlineData("run login.http|GET /?a={{login.response.body.cursor}}&b={{login.response.body.code}}", "GET /?a=a%3D&b=%2F%2B")]
    [InlineData(
        "run login.http|curl /a -d t={{login.response.body.token}} -d u={{%login.response.body.token}}",
        "POST /a Content-Type:application/x-www-form-urlencoded t=a%2Bb&u=a%2Bb")]
    [InlineData("curl -X 'PUT' \\|  http://a/b \\|  -H 'Content-Type: json' -d \"{|\\\"a\\\":1}\"", "PUT /b Content-Type:json {\n\"a\":1}")]
    [InlineData("< {% request.variables.set('a', 'x;' + request.environment.get('b')) // why|%}|GET /|A: {{a}}", "GET / A:x;private")]
    [InlineData("< {% request.variables.set('a', 1) %}|GET /|###|GET /{{a}}", "GET /d")]
    [InlineData(
        "POST /login||> {%|const all = response.body|let t = all['token'];|client.global.set(|'t', 'B ' + t|)|%}|###|GET /|T: {{t}}",
        "GET / T:B a+b Cookie:s=1")]
    public void The_last_request_is_sent_as_an_editor_would(string file, string expected)
    {
        (List<Exchange> sent, List<string> problems) = Play(file);

        HttpMessage last = sent[^1].Request;
        Assert.Equal(expected, string.Join(' ', [last.Method, last.Path, .. last.Headers, last.Text]).TrimEnd());
        Assert.Empty(problems);
    }

    [Theory]
    [InlineData("GET /a||> {% client.test('x') %}", "3: scripts do not run")]
    [InlineData("< {%|a()|%}|GET /a", "1: scripts do not run")]
    [InlineData("|WEBSOCKET ws://a|more", "2: this is no HTTP request")]
    [InlineData("GRAPHQL http://a||query {|a }", "1: this is no HTTP request")]
    [InlineData("Delete all users|DELETE /users", "1: this is no HTTP request")]
    [InlineData("GET /a||GET /b", "3: this request counts as the body")]
    [InlineData("GET /{{missing}}", "1: {{missing}} is not defined, and is sent as it is")]
    [InlineData("GET /{{later.response.body.id}}", "1: not sent: no request with the name 'later'")]
    [InlineData("GET /a||> {% client.global.set('t', response.body.t) %}|###|GET /{{t}}", "5: not sent: a script sets 't'")]
    [InlineData("GET /a||> {% client.global.set('n', response.body.n + 1) %}", "3: scripts do not run")]
    [InlineData("GET /a|Accept json|B: c", "2: this is no header")]
    [InlineData("GET /a|Authorization: Digest ann pw", "1: not sent: Digest is not supported")]
    [InlineData("|curl -F a=@b \\|  http://a/b", "2: not sent: curl with -F is not supported")]
    [InlineData("GET /{{v}}", "1: not sent: 'v' comes from a store of secrets")]
    [InlineData("GET /{{$aadToken}}", "1: not sent: {{$aadToken}} is not supported")]
    [InlineData("GET /{{$timestamp 99999 y}}", "1: not sent: {{$timestamp 99999 y}} has an invalid argument")]
    [InlineData("GET /{{$randomInt a b}}", "1: not sent: {{$randomInt a b}} has an invalid argument")]
    [InlineData("@x={{x}}|GET /{{x}}", "2: not sent: the variable 'x' refers to itself")]
    [InlineData("# @name n|GET /a|###|GET /{{n.response.body.$.id}}", "4: not sent: 'n' got 404, and has no response.body.$.id")]
    [InlineData("POST /a||< none.png", "1: not sent: there is no file")]
    [InlineData("run a.http", "1: not sent: requests")]
    public void A_problem_has_its_line_and_the_file_continues(string file, string expected)
    {
        (List<Exchange> sent, List<string> problems) = Play($"{file}|###|GET /last");

        Assert.StartsWith($"requests/a.http:{expected}", Assert.Single(problems), StringComparison.Ordinal);
        Assert.Equal("/last", sent[^1].Request.Path);
    }

    [Theory]
    [InlineData("$..id", "7")]
    [InlineData("$.items[*].tag", "x.y")]
    [InlineData("$.items[?(@.tag == 'x.y')].id", "10")]
    [InlineData("$.items[?(@.id>8)].id", "10")]
    [InlineData("$.items[?(@.tag)].id", "10")]
    [InlineData("$.items[-1:].id", "10")]
    [InlineData("items.[0].id", "7")]
    [InlineData("$.items.length", "2")]
    [InlineData("$['a.b']", "1")]
    [InlineData("$.items[?(@.id > 1 && @.id < 3)]", null)]
    public void A_path_selects_its_first_match(string path, string? expected) => Assert.Equal(expected, JsonValues.Find(Login, path));

    [Fact]
    public void A_random_variable_has_one_value_in_each_request()
    {
        List<Exchange> sent = Play("@id = {{$guid}}|PUT /{{id}}||/{{id}}|###|PUT /{{id}}||{{$guid}} {{$guid}}").Sent;

        Assert.Equal(sent[0].Request.Path, sent[0].Request.Text);
        Assert.NotEqual(sent[0].Request.Path, sent[1].Request.Path);
        Assert.Distinct(sent[1].Request.Text.Split(' '));
    }

    [Fact]
    public void An_undefined_name_is_sent() => Assert.Equal("Hello {{ name }}", Play("PUT /||Hello {{ name }}").Sent[0].Request.Text);

    [Fact]
    public void The_default_headers_of_the_editor_complete_only_the_requests_of_the_user()
    {
        Add("../.vscode/settings.json", """{ "rest-client.defaultHeaders": { "X-Tenant": "north", "Accept": "json" } }""");

        Assert.Equal(["accept:xml", "X-Tenant:north"], Play("GET /a|accept: xml").Sent[0].Request.Headers);
        Assert.Empty(new HttpPlayer(_application, environment: null).Play("generated", "GET /a")[0].Request.Headers);
    }

    [Fact]
    public void An_environment_can_be_chosen() => Assert.Equal("/p", Play("GET /{{a}}", "prod").Sent[0].Request.Path);

    [Fact]
    public void A_file_from_Windows_is_read()
    {
        _application.Files["w.http"] = [.. Encoding.Unicode.Preamble, .. Encoding.Unicode.GetBytes("POST /a\r\nB: c\r\n\r\né\r\n")];

        Assert.Equal("é", Assert.Single(new HttpPlayer(_application, environment: null).Play("w.http")).Request.Text);
    }

    private void Add(string path, string text) => _application.Files[path] = Encoding.UTF8.GetBytes(text);

    private (List<Exchange> Sent, List<string> Problems) Play(string file, string? environment = null)
    {
        Add("requests/a.http", file.Replace('|', '\n'));
        var player = new HttpPlayer(_application, environment);
        return (player.Play("requests/a.http"), player.Problems);
    }
}
