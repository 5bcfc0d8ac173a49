using SimGraph.Rules.Endpoints;
using SimGraph.Rules.Generation;
using SimGraph.Rules.HttpFiles;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Tests.Rules.HttpFiles;
using Xunit;

namespace SimGraph.Tests.Rules.Generation;

/// <summary>Searches a model of an application that responds to every request with a redirect.</summary>
public sealed class FormSearchTests
{
    private readonly List<string> _paths = [];

    [Fact]
    public void A_package_comes_last_except_for_its_login()
    {
        GeneratedRequests result = Search([Post("/a") with { IsInPackage = true }, Post("/orders") with { NeedsLogin = true }]);

        Assert.Equal(["/login", "/orders", "/a"], _paths.Distinct());
        Assert.Equal("post-orders", result.Files[0].Name);
    }

    [Fact]
    public void A_checkout_gets_the_cookies_of_both_the_login_and_the_cart() =>
        Assert.Contains(Route.Parse("POST /checkout"), Search([Post("/checkout") with { NeedsLogin = true }, Post("/cart")]).Reached);

    [Theory]
    [InlineData("/admin", "the user lacks a right")]
    [InlineData("/closed", "the request changes no row or server")]
    public void A_redirect_with_only_a_message_reaches_nothing(string path, string cause)
    {
        GeneratedFile? best = Search([Post(path)]).BestAttemptAt(Route.OfHttp("POST", path));

        Assert.Equal((cause, false), (best?.Cause, best?.IsTest));
    }

    [Fact]
    public void A_time_limit_keeps_what_has_been_reached()
    {
        GeneratedRequests result = Search([.. Enumerable.Range(10, 40).Select(static number => Post($"/{number}"))], requestsMax: 15);

        Assert.Equal((true, 15), (result.IsCutShort, result.Reached.Count));
        Assert.Contains("time limit", new WriterReach(result, result.Routes).Shortcoming, StringComparison.Ordinal);
    }

    [Fact]
    public void A_mailed_link_is_followed_with_its_parameters()
    {
        RouteInput code = new() { Name = "code", Place = InputPlace.Query, Kind = InputKind.Text, IsOptional = true, IsUnusual = true };

        Search([Post("/invite"), Post("/accept") with { Method = "GET", Inputs = [code] }]);

        Assert.Equal("/accept?code=x7", _paths.Find(static path => path.StartsWith("/accept", StringComparison.Ordinal)));
    }

    private static RouteShape Post(string path) => new("POST", path, path);

    private GeneratedRequests Search(RouteShape[] shapes, int requestsMax = int.MaxValue)
    {
        RouteInput password = new() { Name = "Password", Place = InputPlace.Form, Kind = InputKind.Text };
        RouteShape login = Post("/login") with { IsInPackage = true, Inputs = [password] };
        var runner = new SequenceRunner(new ScriptedApplication(Handle), null) { IsOutOfTime = () => _paths.Count >= requestsMax };
        RouteSearch search = FirstPassTests.WithoutTrials([.. shapes, login], runner);
        search.Run([]);
        return search.Result();
    }

    private Exchange Handle(HttpMessage request)
    {
        const string Message = ".AspNetCore.Mvc.CookieTempDataProvider=no";
        _paths.Add(request.Path);
        string[] cookies = string.Concat(request.ValuesOf("Cookie")).Split("; ");
        return request.Path switch
        {
            "/login" => Redirect("/", "user=anna"),
            "/admin" => Redirect("/login", Message),
            "/invite" => Redirect("/", Message) with { Mail = [("text", "Open https://localhost/accept?code=x7 today.")] },
            "/closed" => Redirect("/", Message),
            "/cart" => Redirect("/", "session=1") with { Rows = [SessionKeys.RowOf("Cart")] },
            "/checkout" when !cookies.Contains("user=anna") => Redirect("/login", Message),
            "/checkout" when !cookies.Contains("session=1") => Redirect("/", Message) with { Page = new PageNotes(["SessionRead.Cart="]) },
            _ => Redirect("/", Message) with { Rows = [new("orders", "1")] },
        };

        Exchange Redirect(string path, string cookie) =>
            ScriptedApplication.Answer(request, 302, string.Empty, $"Location:{path}", $"Set-Cookie:{cookie}") with
            {
                Route = Route.OfHttp(request.Method, request.Path.Split('?')[0]),
            };
    }
}
