using SimGraph.Simulation.Trace.Messages;
using Xunit;

namespace SimGraph.Tests.Messages;

public sealed class SecretsTests
{
    [Theory]
    [InlineData("Proxy-Authorization: Digest user=\"a\", response=\"b\"\r\nHost: x", "Proxy-Authorization: ***\r\nHost: x")]
    [InlineData("curl -H 'Cookie: a=1; b=2' http://x/", "curl -H 'Cookie: ***' http://x/")]
    [InlineData("X-Api-Key: abc", "X-Api-Key: ***")]
    [InlineData("GET /a?access_token=abc&n=1&sig=x%2F", "GET /a?access_token=***&n=1&sig=***")]
    [InlineData("postgres://me:p@ss@db:5432/x and redis://:abc@cache", "postgres://me:***@db:5432/x and redis://:***@cache")]
    [InlineData("""{"clientSecret": "a\"b", "n": 1}""", """{"clientSecret": "***", "n": 1}""")]
    [InlineData("""body "{\"password\":\"a b\",\"n\":1}" sent""", """body "{\"password\":\"***\",\"n\":1}" sent""")]
    [InlineData("""{"password":"cut of""", "{\"password\":\"***\"")]
    [InlineData("Host=db;Password=two words;Timeout=2", "Host=db;Password=***;Timeout=2")]
    [InlineData("Host=db;Password=a&b c;Timeout=2", "Host=db;Password=***;Timeout=2")]
    [InlineData("--machine 'api=Api.dll PGPASSWORD=abc' --seed 3", "--machine 'api=Api.dll PGPASSWORD=***' --seed 3")]
    [InlineData("server --db-password abc --requirepass def --port 1", "server --db-password *** --requirepass *** --port 1")]
    [InlineData("CREATE USER a WITH PASSWORD 'it''s' LOGIN", "CREATE USER a WITH PASSWORD '***' LOGIN")]
    [InlineData("HELLO 3 AUTH me abc", "HELLO 3 AUTH ***")]
    [InlineData("got eyJhbGciOiJIUzI1NiJ9.e30.abc from Bearer abcdefgh1", "got *** from Bearer ***")]
    [InlineData("<Password>abc</Password>", "<Password>***</Password>")]
    [InlineData("<a><Password>ab\nnext line", "<a><Password>***\nnext line")]
    [InlineData("at Tests.<Token>b__0(List<Secret> all)\n<a></a>", "at Tests.<Token>b__0(List<Secret> all)\n<a></a>")]
    [InlineData("Jwt:Key=abc JwtSettings__Key=abc STRIPE_KEY=sk_test_4eC39HqLy", "Jwt:Key=*** JwtSettings__Key=*** STRIPE_KEY=***")]
    [InlineData("GET /maps?key=madeup4003&n=1", "GET /maps?key=***&n=1")]
    [InlineData("?user[password]=abc&u%5Bpwd%5D=abc&to=%3Ftoken%3Dabc", "?user[password]=***&u%5Bpwd%5D=***&to=%3Ftoken%3D***")]
    [InlineData("{\"password\" :\n \"abc\"}", "{\"password\" :\n \"***\"}")]
    [InlineData("""{"path":"/password","value":"abc"}""", """{"path":"/password","value":"***"}""")]
    [InlineData(@"{\u0022password\u0022:\u0022a b\u0022}", @"{\u0022password\u0022:\u0022***\u0022}")]
    [InlineData("got [password, abc]", "got [password, ***]")]
    [InlineData("postgres://me:a/b@db/x", "postgres://me:***@db/x")]
    public void A_secret_is_hidden(string text, string expected)
    {
        Assert.Equal(expected, Secrets.Hide(text));
        Assert.Equal(expected, Secrets.Hide(expected));
    }

    [Theory]
    [InlineData("GET http://store:8080/value?key=a")]
    [InlineData("fencing token=33, Idempotency-Key: 17")]
    [InlineData("password authentication failed for user \"me\"")]
    [InlineData("at Store.AddAsync(Int32 id, CancellationToken token) in Store.cs:line 3")]
    [InlineData("GET http://store:8080/users/a@b http://[::1]:80/a@b")]
    [InlineData("PASS: 3 tests passed")]
    [InlineData("Shop, Version=1.0.0.0, Culture=neutral, PublicKeyToken=cc7b13ffcd2ddd51")]
    [InlineData("GET /value?key=account-12&idempotency_key=4eC39HqLy")]
    [InlineData("--machine \"api='PGPASSWORD=${PGPASSWORD?}' PWD=/srv Api.dll --token '${API_TOKEN?}'\"")]
    [InlineData("prints Authorization: *** (3 times)")]
    public void Other_text_stays(string text) => Assert.Equal(text, Secrets.Hide(text));

    [Theory]
    [InlineData("a\r  ::error file=a::b\n::stop-commands::x", "a\n  : :error file=a::b\n: :stop-commands::x")]
    [InlineData("a ##vso[task.complete] ###[error] ##teamcity[x]", "a ## vso[task.complete] ### [error] ## teamcity[x]")]
    [InlineData("#\e[0m#[error] password\e[1m=abc \0\e]0", "## [error] password=*** \uFFFD\uFFFD]0")]
    [InlineData("listens on ::1, SELECT 'a'::text::int", "listens on ::1, SELECT 'a'::text::int")]
    public void Controls_and_commands_stay_text(string text, string expected)
    {
        Assert.Equal(expected, SafeText.Of(text));
        Assert.Equal(expected, SafeText.Of(expected));
    }
}
