namespace StopTests;

/// <summary>Is started by a static method, and stopped with a time limit.</summary>
internal sealed class Sampler(bool awaitsLoop)
{
    private Task _loop = Task.CompletedTask;
    private volatile bool _isStopped;
    private int _samples;

    public static Sampler Start(bool awaitsLoop)
    {
        var sampler = new Sampler(awaitsLoop);
        sampler._loop = sampler.SampleAsync();
        return sampler;
    }

    public Task StopAsync(TimeSpan limit)
    {
        _isStopped = true;
        return awaitsLoop ? Task.WhenAny(_loop, Task.Delay(limit)) : Task.CompletedTask;
    }

    private async Task SampleAsync()
    {
        while (!_isStopped)
        {
            await Task.Delay(500);
            _samples++;
        }
    }
}
