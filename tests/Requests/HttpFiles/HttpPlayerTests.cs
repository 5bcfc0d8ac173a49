using System.Text;
using SimGraph.Hosting.Requests.HttpFiles;
using Xunit;

namespace SimGraph.Tests.Requests.HttpFiles;

/// <summary>Plays files in the styles of the three editors. In the data, a vertical bar stands for a line break.</summary>
public sealed class HttpPlayerTests
{
    private readonly ScriptedApplication _application = new(static request => request.Path == "/login"
        ? ScriptedApplication.Answer(request, 200, """{"token":"a+b","items":[{"id":7}]}""", "Location:/users/7", "Set-Cookie:s=1; path=/")
        : ScriptedApplication.Answer(request, 404, string.Empty));

    public HttpPlayerTests()
    {
        Add("http-client.env.json", """{"prod":{"a":"p"},"dev":{"a":"d","b":"public","v":{"provider":"x"}},"$shared":{"c":3},}""");
        Add("http-client.private.env.json", """{"dev":{"b":"private"}}""");
        Add("../.env", "export TOKEN=\"dot\"");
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
    [InlineData("GET /a|Authorization: Basic ann pw", "GET /a Authorization:Basic YW5uOnB3")]
    [InlineData("POST /a|Content-Type: json||{|// why|}||# next", "POST /a Content-Type:json {\n}")]
    [InlineData("POST /a||< ./body.json", """POST /a {"c":3}""")]
    [InlineData("POST /a|Content-Type: x-www-form-urlencoded||a = 1 &|b = 2", "POST /a Content-Type:x-www-form-urlencoded a=1&b=2")]
    [InlineData("POST /a|Content-Type: multipart/x||--p||a|--p--", "POST /a Content-Type:multipart/x --p\r\n\r\na\r\n--p--")]
    [InlineData("# @name in|POST /login|###|@t={{in.response.body.token}}|GET /?t={{t}}|T: {{t}}", "GET /?t=a%2Bb T:a+b Cookie:s=1")]
    [InlineData("run ./login.http|###|GET {{login.response.headers.Location}}/{{login_1.response.body.$.items[0].id}}", "GET /users/7/7")]
    [InlineData("POST /login||> {%|client.global.set('id', response.body.items[0].id);|%}|###|GET /{{id}}", "GET /7 Cookie:s=1")]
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
    [InlineData("GET /a||GET /b", "3: this request counts as the body")]
    [InlineData("GET /{{missing}}", "1: not sent: 'missing' is neither")]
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
