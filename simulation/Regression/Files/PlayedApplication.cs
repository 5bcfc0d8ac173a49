using System.Collections.Concurrent;
using Microsoft.AspNetCore.TestHost;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using SimGraph.Hosting.Contracts;
using SimGraph.Regression.Databases;
using SimGraph.Rules.HttpFiles;
using SimGraph.Rules.Rows;
using SimGraph.WebRunner;

namespace SimGraph.Regression.Files;

/// <summary>Starts an application, and connects the player of <c>.http</c> files to it.</summary>
internal sealed class PlayedApplication : IWebApplication, IAsyncDisposable
{
    private readonly ReferencedProject _project;
    private readonly Isolation _isolation;
    private readonly IsolatedHost _host;
    private readonly ConcurrentQueue<(string Name, string Text)> _mail = new();
    private readonly List<Database> _databases = [];
    private TestServer _server = null!;

    public PlayedApplication(ReferencedProject project, Isolation isolation)
    {
        (_project, _isolation) = (project, isolation);
        _host = new IsolatedHost(project, isolation, new ApplicationSetup([project.Assembly])
        {
            CreatesOwnSchema = project.CreatesOwnSchema,
            SqlScripts = [.. isolation.Options.SqlScripts.Select(project.Find)],
            WithheldSettings = [.. isolation.Options.Settings.Keys],
            Replaced = isolation.Replaced.Enqueue,
            Mailed = (name, text) => _mail.Enqueue((name, text)),
            PrepareDatabase = static prepare => prepare(),
        });
    }

    public DateTimeOffset Now => DateTimeOffset.UtcNow;

    /// <summary>Lines about the requests that were left out or refused, and about what differs from a deployment.</summary>
    public List<string> Notes { get; } = [];

    /// <summary>The player blocks, so it gets a thread of its own.</summary>
    public Task PlayAsync(string file) =>
        Task.Factory.StartNew(() => Play(file), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    public Exchange Send(HttpMessage request)
    {
        _mail.Clear();
        List<Snapshot> before = _databases.ConvertAll(static database => database.Read());
        var message = new WebMessage(request.Method, request.Path, request.Headers, request.Body);
#pragma warning disable VSTHRD002 // The thread of the player has nothing else to do.
        (int status, string[] headers, byte[] body) = RequestSender.SendAsync(_server, message).GetAwaiter().GetResult();
#pragma warning restore VSTHRD002
        return new Exchange(request, status, new(headers, body))
        {
            Mail = [.. _mail],
            Rows = [.. _databases.Zip(before).SelectMany(static one => one.First.ChangesSince(one.Second))],
        };
    }

    public string? VariableOf(string name) => Environment.GetEnvironmentVariable(name);

    public byte[]? ReadFile(string path) =>
        Path.Combine(_project.Folder, path) is var full && File.Exists(full) ? File.ReadAllBytes(full) : null;

    public ValueTask DisposeAsync()
    {
        _databases.ForEach(static database => database.Dispose());
        return _host.DisposeAsync();
    }

    private void Play(string file)
    {
        _server = _host.Start();

        // A file may refer to the rows that a request has written, as in {{register.row.Users.Id}}.
        using IServiceScope scope = _server.Services.CreateScope();
        _databases.AddRange(
            from context in _host.Schema.Contexts.Select(scope.ServiceProvider.GetRequiredService).Cast<DbContext>()
            where context.Database.IsRelational()
            select Database.Open(context, context.Database.GetDbConnection(), new RowGaps()));

        var player = new HttpPlayer(this, _isolation.Options.HttpEnvironment);
        List<Exchange> sent = player.Play(Path.GetRelativePath(_project.Folder, file));
        Notes.AddRange(player.Problems);
        Notes.AddRange(from one in sent where !one.IsSuccess select $"{one.Place}: {one.Describe()}");
        Notes.AddRange(_isolation.Replaced.Distinct().Select(static part => $"Replaced: {part}"));
    }
}
