// This service is sound. Each line that ends with the word "guard" prevents one bug, and reaches its route in another way: as code, a
// declaration, a setting or the schema. ApplicationTests removes them one at a time.
using System.Reflection;
using Ledger;

WebApplicationBuilder builder = WebApplication.CreateBuilder(args);
builder.Services.AddScoped<Db>();
WebApplication app = builder.Build();
using (var setup = new Db())
{
    setup.Run(await File.ReadAllTextAsync(Path.Join(app.Environment.ContentRootPath, "schema.sql")));
}

app.MapPost("/code", Transfers.WithTransaction);
app.MapPost("/lambda", Transfers.WithStep);
app.MapPost("/setting", (Db db) => Transfers.Move(db, "settings", app.Configuration.GetValue<bool>("Atomic")));
app.MapPost("/variable", (Db db) => Transfers.Move(db, "variables", Environment.GetEnvironmentVariable("LEDGER_ATOMIC") is not null));
app.MapPost("/attribute", (Db db) => Transfers.Move(db, "attributes", typeof(Policy).IsDefined(typeof(SerializableAttribute))));
app.MapPost("/parameter", (Db db, string mode) => Transfers.Move(db, "accounts", isAtomic: mode is not ['f', ..]));
app.MapPost("/recovery", Members.Invite);
app.MapPost("/schema", Members.Join);
await app.RunAsync();
