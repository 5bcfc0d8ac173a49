using Diary;

if (args is ["job", string job])
{
    return Jobs.Run(job);
}

WebApplicationBuilder builder = WebApplication.CreateBuilder(args);
builder.Services.AddControllers();
WebApplication app = builder.Build();
app.MapStaticAssets();
app.MapControllers();
app.Run();
return 0;
