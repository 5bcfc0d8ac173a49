using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace SimGraph.TestRunner.Web;

// An application with forms has the same statuses for success and for failure: 200 with a page, or 302. The difference is in the HTML of
// this page or of the next one, in any language. So this class observes the sources of that HTML instead: ModelState, ViewData, TempData,
// the session and cookies. It only takes notes. The class PageNotes of the simulator describes their form, and interprets them.
/// <summary>Collects the notes about each request of a host that has views or sessions.</summary>
internal sealed class PageWatch
{
    private const int TextLengthMax = 300;

    private readonly AsyncLocal<List<string>> _notes = new();

    /// <summary>Services are found by their names, so that a host without views or sessions loads none of their assemblies.</summary>
    public static void AddTo(IServiceCollection services)
    {
        ServiceDescriptor? tempData = Find("Microsoft.AspNetCore.Mvc.ViewFeatures.ITempDataProvider");
        ServiceDescriptor? sessions = Find("Microsoft.AspNetCore.Session.ISessionStore");
        if (tempData is null && sessions is null)
        {
            return;
        }

        var watch = new PageWatch();
        services.AddSingleton(watch);
        if (tempData is not null)
        {
            PageFilter.AddTo(services, watch);
            WatchedTempData.Replace(tempData, services, watch);
        }

        if (sessions is not null)
        {
            WatchedSessions.Replace(sessions, services, watch);
        }

        ServiceDescriptor? Find(string name) => services.LastOrDefault(one => one.ServiceType.FullName == name);
    }

    /// <summary>Null unless the host keeps its sessions in memory.</summary>
    public SessionMemory? Sessions { get; set; }

    /// <summary>Returns the list that receives the notes about the request of the current execution context.</summary>
    public List<string> Begin() => _notes.Value = [];

    public void NoteCookies(HttpResponse response)
    {
        foreach (string? header in response.Headers.SetCookie)
        {
            if (header?.Split(';')[0].Split('=', 2) is [var name, var value])
            {
                NoteIfSentence("Cookie", name, Uri.UnescapeDataString(value));
            }
        }
    }

    public void NoteIfSentence(string source, string name, string text)
    {
        if (UserMessages.IsSentence(text))
        {
            Note(source, name, text);
        }
    }

    public void Note(string source, string name, string text = "") =>
        _notes.Value?.Add($"{source}.{name}={text[..Math.Min(text.Length, TextLengthMax)]}".ReplaceLineEndings(" "));
}
