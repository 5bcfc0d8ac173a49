// Each route binds a count in another way, and changes a row only if that has arrived. The routes below /gap can never receive theirs.
using System.Text.Json;
using Asp.Versioning;
using Bindings;
using Microsoft.AspNetCore.Mvc;
using Newtonsoft.Json.Serialization;

WebApplicationBuilder builder = WebApplication.CreateBuilder(args);
builder.Services.AddControllers().AddNewtonsoftJson(static options =>
    options.SerializerSettings.ContractResolver = new DefaultContractResolver { NamingStrategy = new SnakeCaseNamingStrategy() });
builder.Services.AddRazorPages();
builder.Services.AddApiVersioning(static options => options.ApiVersionReader = new HeaderApiVersionReader("X-Version")).AddMvc();
WebApplication app = builder.Build();

app.MapPost("/derived", static (Payment payment) => Sales.Add(payment is Card card ? card.Amount : 0));
app.MapPost("/dictionary", static (Dictionary<int, int> counts) => Sales.Add(counts.Values.Sum()));
app.MapPost("/mapped", static ([FromForm] Basket basket) => Sales.Add(basket.Lines.Sum(static one => one.ItemCount))).DisableAntiforgery();
app.MapPost("/self", static (QueryCount count) => Sales.Add(count.Value));
app.MapPost("/header", static (HttpRequest request) => Sales.Add(Sales.Parse(request.Headers["X-Count"])));
app.MapPost("/form", static async (HttpRequest request) => Sales.Add(Sales.Parse((await request.ReadFormAsync())["n"])));
app.MapPost("/file", static (HttpRequest request) => Sales.Add((int)(request.Form.Files["list"]?.Length ?? 0)));

RouteGroupBuilder gaps = app.MapGroup("/gap");
gaps.MapPost("/cookie", static (CookieCount count) => Sales.Add(count.Value + 1));
gaps.MapPost("/nothing", static (HttpRequest request) => Sales.Add(Sales.Parse(request.Cookies["n"])));
gaps.MapPost("/raw", static async (HttpRequest request) => Sales.Add((await new StreamReader(request.Body).ReadToEndAsync()).Length + 1));
gaps.MapPost("/declared", static async (Stream body) => Sales.Add((await JsonSerializer.DeserializeAsync<Sale>(body))!.ItemCount + 1))
    .Accepts<Sale>("application/json");

app.MapRazorPages();
app.MapControllerRoute("areas", "{area:exists}/{controller}/{action}");
app.MapDefaultControllerRoute();
await app.RunAsync();
