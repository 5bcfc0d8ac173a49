using System.Data.Common;
using Hangfire;
using Hangfire.PostgreSql;
using Jobs;
using Microsoft.AspNetCore.Mvc;
using MySqlConnector;
using Npgsql;
using Quartz;

const string Server = "Host=localhost;Username=jobs;Password=jobs;Database=jobs";
WebApplicationBuilder builder = WebApplication.CreateBuilder(args);
string? mode = builder.Configuration["Mode"];
builder.Services.AddSingleton<Store>()
    .AddSingleton<DbDataSource>(_ => mode == "mysql" ? new MySqlDataSource(Server) : NpgsqlDataSource.Create(Server));
switch (mode)
{
    case "hangfire":
        builder.Services.AddHangfire(jobs => jobs.UsePostgreSqlStorage(storage => storage.UseNpgsqlConnection(Server))).AddHangfireServer();
        break;
    case "quartz":
        builder.Services.AddQuartz(jobs => jobs.UsePersistentStore(storage => storage.UsePostgres(Server).ProvisionSchema()));
        builder.Services.AddQuartzHostedService(service => service.WaitForJobsToComplete = true);
        break;
    case "restock":
        builder.Services.AddQuartz(_ => { }).AddQuartzHostedService(_ => { });
        break;
    case "sink":
        builder.Services.AddSingleton<Sink>().AddHostedService(services => services.GetRequiredService<Sink>())
            .AddSingleton<ILoggerProvider>(services => services.GetRequiredService<Sink>());
        break;
}

WebApplication app = builder.Build();
Store store = app.Services.GetRequiredService<Store>();
await store.RunAsync("""
    CREATE TABLE IF NOT EXISTS stock (id int PRIMARY KEY, n int, state text);
    CREATE TABLE IF NOT EXISTS journal (message text);
    INSERT INTO stock SELECT 1, 100, 'new' WHERE NOT EXISTS (SELECT 1 FROM stock)
    """);

// Sound: Hangfire repeats a job that has failed.
app.MapPost("/hangfire", ([FromServices] IBackgroundJobClient jobs) => { jobs.Enqueue<CountJob>(job => job.RunAsync()); });

// Bug: Quartz does not.
app.MapPost("/quartz", async ([FromServices] ISchedulerFactory schedulers) =>
{
    IScheduler scheduler = await schedulers.GetScheduler();
    await scheduler.ScheduleJob(JobBuilder.Create<CountJob>().RequestRecovery().Build(), TriggerBuilder.Create().StartNow().Build());
});

// The same bug, in a job whose statements look like those of a package. Its scheduler also keeps the job only in memory.
app.MapPost("/restock", async ([FromServices] ISchedulerFactory schedulers) =>
{
    IScheduler scheduler = await schedulers.GetScheduler();
    await scheduler.ScheduleJob(JobBuilder.Create<RestockJob>().Build(), TriggerBuilder.Create().StartNow().Build());
});

// Sound: the entry of the log is no part of the effect.
app.MapPost("/serilog", async (DbDataSource source) =>
{
    using Serilog.Core.Logger log = new Serilog.LoggerConfiguration().WriteTo.Sink(new DirectSink(source)).CreateLogger();
    log.Information("selling");
    await store.RunAsync("UPDATE stock SET n = n - 1 WHERE id = 1");
});

// Sound, although each failure adds rows to the journal.
app.MapPost("/sink", () => store.RunAsync("UPDATE stock SET n = n - 1 WHERE id = 1"));

// Bug: a lost update.
app.MapPost("/mysql", async () =>
{
    int count = (int)(await store.RunAsync("SELECT n FROM stock WHERE id = 1"))!;
    await store.RunAsync($"UPDATE stock SET n = {count - 1} WHERE id = 1");
});
app.Run();
