using Microsoft.AspNetCore.Mvc;
using SimGraph.Checks;

namespace Diary;

/// <summary>Keeps its entries in a file beside the program.</summary>
[ApiController]
public sealed class EntriesController(IConfiguration settings) : ControllerBase
{
    private const string Entries = "entries.txt";

    private static int _requests;

    /// <summary>Shows what belongs to this build and to this process.</summary>
    [HttpGet("/about")]
    public string About() => string.Join(
        ' ', settings["Release"], typeof(Mono.Cecil.ModuleDefinition).Assembly.GetName().Version, settings["Colour"], settings["Owner"],
        Interlocked.Increment(ref _requests));

    /// <summary>Returns all entries. With the setting Forgets, it leaves a task behind.</summary>
    [HttpPost("/entries/{text}")]
    public string Add(string text)
    {
        Check.Always(text != "secret", "diary-has-no-secret", $"the entry is {text}");
        Check.Sometimes(text == "rare", "diary-has-a-rare-entry");
        if (settings["Forgets"] is not null)
        {
            _ = RemindAsync();
        }

        System.IO.File.AppendAllText(Entries, $"{text};");
        return System.IO.File.ReadAllText(Path.Join(AppContext.BaseDirectory, Entries));
    }

    private static async Task RemindAsync() => await Task.Delay(TimeSpan.FromDays(30));
}
