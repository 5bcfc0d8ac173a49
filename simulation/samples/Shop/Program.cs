// A web shop that writes its sales to a file. It has a bug: two requests that arrive at about the same time may both get the last item.
// With --fixed=true it handles one request at a time.

const int Stock = 3;
const string Sales = "sales";
var app = WebApplication.Create(args);
using var turn = new SemaphoreSlim(app.Configuration.GetValue<bool>("fixed") ? 1 : int.MaxValue);
app.MapGet("/", () => "open");
app.MapPost("/buy", async () =>
{
    await turn.WaitAsync();
    try
    {
        if (File.Exists(Sales) && new FileInfo(Sales).Length >= Stock)
        {
            return Results.Conflict("sold out");
        }

        await ChargeAsync();
        await using var sales = new FileStream(Sales, FileMode.Append, FileAccess.Write, FileShare.ReadWrite);
        sales.WriteByte((byte)'x');
        sales.Flush(flushToDisk: true);
        return Results.Ok();
    }
    finally
    {
        turn.Release();
    }
});
app.Run();

static Task ChargeAsync() => Task.Delay(TimeSpan.FromMilliseconds(20));
