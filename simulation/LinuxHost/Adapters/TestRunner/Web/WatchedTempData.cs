using System.Globalization;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc.ViewFeatures;
using Microsoft.Extensions.DependencyInjection;

namespace SimGraph.TestRunner.Web;

/// <summary>Notes the messages that a request leaves in TempData, for its own page or the next one.</summary>
internal sealed class WatchedTempData(ITempDataProvider inner, PageWatch watch) : ITempDataProvider
{
    public static void Replace(ServiceDescriptor old, IServiceCollection services, PageWatch watch)
    {
        if (old.ImplementationType is { } type)
        {
            services[services.IndexOf(old)] = new(
                old.ServiceType,
                provider => new WatchedTempData((ITempDataProvider)ActivatorUtilities.CreateInstance(provider, type), watch),
                old.Lifetime);
        }
    }

    /// <summary>Notes the messages before a page shows them, which removes them. It neither loads TempData nor marks it as read.</summary>
    public static void NoteBeforePage(HttpContext context, PageWatch watch)
    {
        if (context.Features.Get<Loaded>() is not null)
        {
            ITempDataDictionary data = context.RequestServices.GetRequiredService<ITempDataDictionaryFactory>().GetTempData(context);
            NoteNew(context, data.Keys, data.Peek, watch);
        }
    }

    public IDictionary<string, object> LoadTempData(HttpContext context)
    {
        IDictionary<string, object> values = inner.LoadTempData(context);
        context.Features.Set(new Loaded([.. values?.Values ?? []]));
        return values!;
    }

    public void SaveTempData(HttpContext context, IDictionary<string, object> values)
    {
        NoteNew(context, values.Keys, name => values[name], watch);
        inner.SaveTempData(context, values);
    }

    private static void NoteNew(HttpContext context, IEnumerable<string> names, Func<string, object?> valueOf, PageWatch watch)
    {
        // TempData also has the unread messages of earlier requests.
        object[] earlier = context.Features.Get<Loaded>()?.Values ?? [];
        foreach (string name in names)
        {
            if (valueOf(name) is { } value && !earlier.Contains(value, ReferenceEqualityComparer.Instance))
            {
                watch.Note("TempData", name, TextOf(value));
            }
        }
    }

    // TempData can also store times, GUIDs and lists of numbers, which are no messages.
    private static string TextOf(object value) => value switch
    {
        string or bool or int or Enum => Convert.ToString(value, CultureInfo.InvariantCulture)!,
        ICollection<string> texts => string.Join(' ', texts),
        IDictionary<string, string> texts => string.Join(' ', texts),
        _ => string.Empty,
    };

    private sealed record Loaded(object[] Values);
}
