using System.Reflection;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.Filters;
using Microsoft.AspNetCore.Mvc.ModelBinding;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Microsoft.AspNetCore.Mvc.ViewFeatures;
using Microsoft.Extensions.DependencyInjection;

namespace SimGraph.TestRunner.Web;

/// <summary>Notes the errors and messages that the handler of a form leaves for its page, in MVC and in Razor Pages.</summary>
internal sealed class PageFilter(PageWatch watch) : IActionFilter, IPageFilter, IAlwaysRunResultFilter
{
    public static void AddTo(IServiceCollection services, PageWatch watch) =>
        services.Configure<MvcOptions>(options => options.Filters.Add(new PageFilter(watch)));

    public void OnActionExecuting(ActionExecutingContext context) => RememberErrors(context);

    public void OnPageHandlerExecuting(PageHandlerExecutingContext context) => RememberErrors(context);

    public void OnResultExecuting(ResultExecutingContext context)
    {
        // The body of an API's response speaks for itself.
        if (HttpMethods.IsGet(context.HttpContext.Request.Method) || context.Result is ObjectResult)
        {
            return;
        }

        NoteErrors(context);
        (string? view, ViewDataDictionary? data) = context.Result switch
        {
            ViewResult result => (result.ViewName, result.ViewData),
            PartialViewResult result => (result.ViewName, result.ViewData),
            PageResult result => (null, result.ViewData),
            _ => (null, null),
        };
        if (data is null)
        {
            return;
        }

        watch.Note("View", "name", view ?? string.Empty);
        WatchedTempData.NoteBeforePage(context.HttpContext, watch);
        foreach ((string name, object? value) in data.Concat(OutputsOf(context.Controller as PageModel ?? data.Model, context.ModelState)))
        {
            if (value is string { Length: > 0 } text)
            {
                watch.Note("ViewData", name, text);
            }
        }
    }

    public void OnActionExecuted(ActionExecutedContext context)
    {
    }

    public void OnPageHandlerSelected(PageHandlerSelectedContext context)
    {
    }

    public void OnPageHandlerExecuted(PageHandlerExecutedContext context)
    {
    }

    public void OnResultExecuted(ResultExecutedContext context)
    {
    }

    private static void RememberErrors(ActionContext context) =>
        context.HttpContext.Features.Set(new BindingErrors([.. context.ModelState.Values.SelectMany(static field => field.Errors)]));

    // A model has its messages in properties. Reading their fields runs no code of the application. Inputs are no messages, and
    // the model of a view may be a row, most of whose texts are data.
    private static IEnumerable<KeyValuePair<string, object?>> OutputsOf(object? model, ModelStateDictionary inputs) =>
        from field in FieldsOf(model?.GetType())
        where field.FieldType == typeof(string) && field.Name.StartsWith('<') && field.Name.EndsWith("Field", StringComparison.Ordinal)
        let name = field.Name[1..].Split('>')[0]
        let value = field.GetValue(model)
        where value is string text && text != inputs[name]?.AttemptedValue && (model is PageModel || UserMessages.IsSentence(text))
        orderby field.MetadataToken
        select KeyValuePair.Create<string, object?>(name, value);

    private static FieldInfo[] FieldsOf(Type? type) =>
        type is null ? [] : [.. type.GetFields(BindingFlags.Instance | BindingFlags.NonPublic), .. FieldsOf(type.BaseType)];

    private void NoteErrors(ActionContext context)
    {
        // Without this feature, an earlier filter has refused the request, and the handler has not run.
        ModelError[] ofBinding = context.HttpContext.Features.Get<BindingErrors>()?.Errors ?? [];
        foreach ((string name, ModelStateEntry field) in context.ModelState)
        {
            foreach (ModelError error in field.Errors)
            {
                watch.Note(ofBinding.Contains(error) ? "Validation" : "ModelState", name, error.ErrorMessage);
            }
        }
    }

    private sealed record BindingErrors(ModelError[] Errors);
}
