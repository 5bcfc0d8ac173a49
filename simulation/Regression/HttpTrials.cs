using SimGraph.Regression.Files;

namespace SimGraph.Regression;

/// <summary>Runs <see cref="Trials"/> for an application without tests: an <c>.http</c> file sends the requests.</summary>
public static class HttpTrials
{
    // The working directory belongs to the process, and an application needs its own until it has stopped.
    private static readonly SemaphoreSlim Turn = new(1);

    /// <summary>Starts the application on a scratch database, plays the file, and tries its requests of one route.</summary>
    /// <remarks>
    /// The application runs in a copy of its content root. The configuration and EF Core get the scratch database in place of its own.
    /// Calls of <see cref="HttpClient"/> fail, mail senders are replaced, and user secrets are not read. Everything else is real: other
    /// files, and connections whose address is not a connection string of the configuration, such as that of an <c>SmtpClient</c>.
    /// </remarks>
    /// <param name="route">The route as a finding names it, such as <c>POST /orders</c>.</param>
    /// <param name="application">The assembly name of a web project that the test project references.</param>
    /// <param name="httpFile">The path from the web project's folder, or else from the test's output folder or one above it.</param>
    /// <param name="options">What to try, and what fails the test.</param>
    /// <param name="setup">What the application needs in order to start.</param>
    /// <returns>The report of a pass.</returns>
    /// <exception cref="FindingException">A trial breaks a rule.</exception>
    /// <exception cref="InconclusiveException">Nothing was checked, or the application would have reached a real server.</exception>
    public static async Task<string> RunAsync(
        string route, string application, string httpFile, TrialOptions? options = null, ApplicationOptions? setup = null)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(application);
        ArgumentException.ThrowIfNullOrWhiteSpace(httpFile);
        var project = new ReferencedProject(application);
        await Turn.WaitAsync();
        try
        {
            return await PlayAsync(route, project, httpFile, options, setup);
        }
        finally
        {
            Turn.Release();
        }
    }

    private static async Task<string> PlayAsync(
        string route, ReferencedProject project, string httpFile, TrialOptions? options, ApplicationOptions? setup)
    {
        string file = project.Find(httpFile);
        using var isolation = new Isolation(setup ?? new());
        await using var played = new PlayedApplication(project, isolation);
        string report;
        try
        {
            TrialOptions disposable = (options ?? new()) with { DisposableDatabase = true, DisposableContentRoot = true };
            report = await Trials.RunAsync(route, () => played.PlayAsync(file), disposable);
        }
        catch (Exception failure) when (isolation.Refusal is not null)
        {
            throw new InconclusiveException(isolation.Refusal, failure);
        }
        catch (InconclusiveException failure)
        {
            throw new InconclusiveException(string.Join('\n', [failure.Message, .. played.Notes]), failure);
        }

        // The application may have caught the exception of a refusal.
        if (isolation.Refusal is not null)
        {
            throw new InconclusiveException(isolation.Refusal);
        }

        played.Notes.ForEach(options?.Output ?? Console.WriteLine);
        return string.Join('\n', [report, .. played.Notes]);
    }
}
