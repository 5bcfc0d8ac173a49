using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Quartz;
using Xunit;

namespace SimGraph.Tests.Packages;

/// <summary>A host with a scheduler of Quartz, which is stopped while jobs are due.</summary>
public sealed class QuartzTests
{
    [Fact]
    public void A_scheduler_runs_jobs_on_time_and_stops() => PackageTest.Stops(static _ => CreateHost(), new()
    {
        Call = static (host, token) => ScheduleAsync(host.Services, token),
        RunTime = TimeSpan.FromSeconds(2),
    });

    private static IHost CreateHost()
    {
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(settings: null);
        builder.Services.AddSingleton<Dictionary<JobKey, DateTimeOffset>>(static _ => []);
        builder.AddQuartz();
        builder.AddQuartzHostedService();
        return builder.Build();
    }

    private static async Task ScheduleAsync(IServiceProvider services, CancellationToken token)
    {
        Dictionary<JobKey, DateTimeOffset> starts = services.GetRequiredService<Dictionary<JobKey, DateTimeOffset>>();
        CancellationToken stopping = services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
        IJobDetail job = JobBuilder.Create<NoteStart>().Build();
        DateTimeOffset due = DateTimeOffset.UtcNow.AddMilliseconds(200);
        try
        {
            IScheduler scheduler = await services.GetRequiredService<ISchedulerFactory>().GetScheduler(token);
            await scheduler.ScheduleJob(job, TriggerBuilder.Create().StartAt(due).Build(), cancellationToken: token);
        }
        catch (SchedulerException) when (stopping.IsCancellationRequested)
        {
            throw new OperationCanceledException(stopping);
        }

        await Task.Delay(400, stopping);
        Assert.InRange(Assert.Contains(job.Key, starts), due.AddMilliseconds(-5), due.AddMilliseconds(100));
    }
}

internal sealed class NoteStart(Dictionary<JobKey, DateTimeOffset> starts) : IJob
{
    public ValueTask Execute(IJobExecutionContext context, CancellationToken cancellationToken = default)
    {
        starts.Add(context.JobDetail.Key, DateTimeOffset.UtcNow);
        return ValueTask.CompletedTask;
    }
}
